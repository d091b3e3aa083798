/**
 * The Kafka port. {@link io.flotilla.broker.kafka.net.FrameGate} lets in what memory allows,
 * {@link io.flotilla.broker.kafka.net.RequestLine} keeps the order, {@link io.flotilla.broker.kafka.net.Connection} has
 * requests answered. Unless security is off, {@link io.flotilla.broker.kafka.net.Reception} stands in its place until the client
 * has logged in.
 */
@NullMarked
package io.flotilla.broker.kafka.net;

import org.jspecify.annotations.NullMarked;
