/** Converts between the broker's types and the messages that brokers send each other. */
@NullMarked
package io.flotilla.broker.peer.wire;

import org.jspecify.annotations.NullMarked;
