/**
 * Calls between brokers. This package is the transport, and each subpackage has the calls of one feature: a service, which adds
 * its methods to the {@link io.flotilla.broker.peer.PeerServer} when its component has started, and a client, which calls them
 * through the {@link io.flotilla.broker.peer.PeerClient}. On the wire all methods belong to one gRPC service, whose generated
 * classes are in {@code io.flotilla.broker.internal.v1}.
 *
 * <p>{@link io.flotilla.broker.peer.address.PeerLocator} finds the current address of a broker, for these calls and for Raft.
 */
@NullMarked
package io.flotilla.broker.peer;

import org.jspecify.annotations.NullMarked;
