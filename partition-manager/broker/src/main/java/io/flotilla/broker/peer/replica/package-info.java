/** The calls that report the state and the offsets of replicas, and transfer their leadership. */
@NullMarked
package io.flotilla.broker.peer.replica;

import org.jspecify.annotations.NullMarked;
