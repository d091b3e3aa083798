/** {@link io.flotilla.broker.peer.address.PeerLocator} finds the current address of a broker, for calls and for Raft. */
@NullMarked
package io.flotilla.broker.peer.address;

import org.jspecify.annotations.NullMarked;
