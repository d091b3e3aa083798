/**
 * Requests and responses on top of one-way messages. For outbound requests,
 * {@link io.flotilla.raftlog.raft.ratis.rpc.PendingCalls} matches responses by the ids from
 * {@link io.flotilla.raftlog.raft.ratis.rpc.CallIds} and applies timeouts. For inbound requests,
 * {@link io.flotilla.raftlog.raft.ratis.rpc.Responder} finds the addressed member and sends its response once its hard
 * state is durable.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.rpc;

import org.jspecify.annotations.NullMarked;
