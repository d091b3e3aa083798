/**
 * The gRPC listener, which serves {@code flotilla.v1} to clients. {@link io.flotilla.broker.grpc.GrpcListener} opens the port and
 * wires the subpackages: {@code auth} authenticates and authorizes calls, {@code data} appends and reads, {@code group} serves
 * consumer groups, {@code admin} serves operators, and {@code wire} converts ids, times and errors for all of them.
 *
 * <p>Threading: requests run on a fixed pool, not on the event loops, because validating a batch takes time in proportion to its
 * size and reads touch the disk. The pool's queue holds at most one task for each open call, and each connection's calls are
 * limited. A stream's state and all its sending are confined to its {@link io.flotilla.broker.concurrent.WakeableTask}, so a
 * stream never sends two responses concurrently.
 */
@NullMarked
package io.flotilla.broker.grpc;

import org.jspecify.annotations.NullMarked;
