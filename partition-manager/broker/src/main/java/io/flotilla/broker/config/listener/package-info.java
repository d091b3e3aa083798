/** The settings of the listeners: their protocols, limits, logins and certificates. */
@NullMarked
package io.flotilla.broker.config.listener;

import org.jspecify.annotations.NullMarked;
