/**
 * The network layer of the Raft port: framing, connections and TLS. It carries messages without interpreting them.
 *
 * <p>A {@link io.flotilla.raftlog.raft.ratis.net.Wire} sends single {@link io.flotilla.raftlog.raft.ratis.net.Message}s
 * to a peer, one way, and passes those that arrive to an {@link io.flotilla.raftlog.raft.ratis.net.Inbox}.
 * {@link io.flotilla.raftlog.raft.ratis.net.NettyWire} does so over TCP, with one {@code Connection} per peer and
 * {@link io.flotilla.raftlog.raft.ratis.net.Lane}, and a {@code Dialer} that tries every address of a peer's name.
 * Simulations replace it with an in-memory router that delays, drops, duplicates and reorders messages.
 *
 * <p>A wire guarantees little. A message that it accepts may be lost, delayed or duplicated without notice. It must not
 * change a message or misreport its sender. Messages to one peer in one lane should keep their order, because each
 * reordering costs a retry, but correctness does not depend on it.
 *
 * <p>Each side of a connection first sends a {@code Hello} with its realm (the cluster's id), its own id and the id
 * that it expects. With TLS ({@link io.flotilla.raftlog.raft.ratis.net.WireTls}) the certificate must confirm both
 * realm and id; without TLS the hello is trusted. An unexpected hello, another protocol version, an oversized frame or
 * a malformed one closes that connection and is counted by the
 * {@link io.flotilla.raftlog.raft.ratis.net.RejectionCounter}. HTTP clients get an explanation from the
 * {@code WrongPortHandler}.
 *
 * <p>Threading: a wire calls its inbox from any thread, and the inbox never blocks.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.net;

import org.jspecify.annotations.NullMarked;
