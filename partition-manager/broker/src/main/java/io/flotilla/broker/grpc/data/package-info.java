/**
 * The gRPC services that append and read records.
 *
 * <p>{@code ProducerEndpoint} opens an {@code AppendSession} for each append stream, with an {@code AppendLane} for each
 * partition, and {@code BatchAppender} passes the batches to {@code ProduceService}. {@code ConsumerEndpoint} opens a
 * {@code ReadSession} for each read stream, which reads from {@code FetchService} as far as the client's credit allows. Both
 * kinds of session apply backpressure through HTTP/2 flow control.
 */
@NullMarked
package io.flotilla.broker.grpc.data;

import org.jspecify.annotations.NullMarked;
