/**
 * The client's connections, calls and streams to brokers. Internal. Outside this package, gRPC is used only to name
 * methods and convert messages.
 *
 * <p>{@link io.flotilla.client.transport.Channels} holds the connections to each broker: one for unary calls, and as
 * many as needed for streams. {@link io.flotilla.client.transport.BrokerCalls} makes unary calls to one broker or to
 * any, with {@link io.flotilla.client.transport.RetrySchedule} between attempts. The streams are
 * {@link io.flotilla.client.transport.ReadStream}, {@link io.flotilla.client.transport.GroupStream} and those of
 * {@link io.flotilla.client.transport.AppendStreams}, which has one for each producer and broker, with an
 * {@link io.flotilla.client.transport.AppendLane} for each partition.
 *
 * <p>Each component of the client works and runs callbacks on an {@link io.flotilla.client.transport.EventLoop}. The
 * loop completes {@link io.flotilla.client.transport.LoopFuture}s, on which callbacks cannot block.
 * {@link io.flotilla.client.transport.Failure} decodes the error of a failed call.
 *
 * <p>Threading: gRPC callbacks run on network threads, and only pass work to the caller's event loop.
 */
@NullMarked
package io.flotilla.client.transport;

import org.jspecify.annotations.NullMarked;
