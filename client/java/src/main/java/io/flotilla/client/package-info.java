/**
 * The Java client of Flotilla.
 *
 * <pre>{@code
 * try (FlotillaClient client = FlotillaClient.connect("broker-1:9094,broker-2:9094")) {
 *     client.admin().createTopic(NewTopic.of("orders", 12, 3));
 *
 *     try (Producer producer = client.producer()) {
 *         producer.send(ProducerRecord.of("orders", key, value)).thenAccept(stored -> log.info("{}", stored));
 *     }
 *     try (Consumer consumer = client.consumer()) {
 *         consumer.assign(List.of(new TopicPartition("orders", 0)), Position.beginning());
 *         consumer.poll(Duration.ofSeconds(1)).forEach(this::handle);
 *     }
 * }
 * }</pre>
 *
 * <p>{@link io.flotilla.client.FlotillaClient} owns the connections and the metadata cache, and creates a
 * {@link io.flotilla.client.Producer}, a {@link io.flotilla.client.Consumer}, a
 * {@link io.flotilla.client.GroupConsumer} or an {@link io.flotilla.client.Admin}. Every error that a caller can act on
 * is an {@link io.flotilla.protocol.error.LogException} with an error code.
 *
 * <p>These types work with bytes, and {@link io.flotilla.client.typed} adds serializers.
 * {@link io.flotilla.client.tracing} propagates trace contexts in headers, and {@link io.flotilla.client.metrics}
 * reports client metrics. {@link io.flotilla.client.ClientSecurity} configures TLS and authentication, and
 * {@link io.flotilla.client.AccessAdmin} manages users and ACLs.
 *
 * <p>The other subpackages are internal: {@code runtime} (the wiring), {@code metadata} and {@code transport}
 * (connections, leaders, errors, retries), {@code producer}, {@code consumer}, {@code intercept}, {@code parts} (of large
 * values), {@code group}, {@code profile} and {@code admin}. They use the API types of this package. This package refers
 * to internal classes in only two places: {@code FlotillaClient} creates the runtime, and {@code ClientSettings} reads a
 * profile.
 */
@NullMarked
package io.flotilla.client;

import org.jspecify.annotations.NullMarked;
