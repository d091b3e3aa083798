/**
 * Plugs a transport into Ratis. The setting {@code raft.transport} selects Flotilla's own ({@code netty}) or Ratis's
 * ({@code grpc}); see ADR 0007.
 *
 * <p>{@link io.flotilla.raftlog.raft.ratis.transport.TransportType} registers Flotilla's transport. Its
 * {@code TransportRpc} connects Ratis with a wire from the package {@code net}, and with the packages
 * {@code replication}, {@code follower}, {@code election} and {@code read}. The {@code RequestDispatcher} routes each
 * inbound request to its handler. {@link io.flotilla.raftlog.raft.ratis.transport.GrpcTransport} configures Ratis's
 * transport, and {@link io.flotilla.raftlog.raft.ratis.transport.CheckedGrpc} adds the same safety checks to it.
 *
 * <pre>{@code
 * leader                                                      follower
 * Ratis: new entries > PipelinedAppender                      Ratis: append and fsync
 *    v                                                           ^                  v
 * Wire.send == BULK: AppendEntries ==> RequestDispatcher > AppendEntriesHandler > Responder > Wire.send
 * HeartbeatScheduler == URGENT ======> RequestDispatcher > AppendEntriesHandler > HeartbeatReplyBatch
 * Ratis: election > PendingCalls ====> RequestDispatcher > RequestVoteHandler, on threads that may wait for the disk
 * }</pre>
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.transport;

import org.jspecify.annotations.NullMarked;
