/** The changes of run-time settings that both protocols share. */
@NullMarked
package io.flotilla.broker.settings;

import org.jspecify.annotations.NullMarked;
