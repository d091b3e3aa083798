/** The topic administration that both protocols share. */
@NullMarked
package io.flotilla.broker.topic;

import org.jspecify.annotations.NullMarked;
