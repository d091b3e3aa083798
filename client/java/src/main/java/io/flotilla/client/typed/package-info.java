/**
 * Producers and consumers with serializers. Public API.
 *
 * <pre>{@code
 * try (TypedProducer<String, Order> producer = client.producer(Serdes.string(), Serdes.json(Order.class))) {
 *     producer.send("orders", order.customer(), order);
 * }
 * try (TypedGroupConsumer<String, Order> consumer =
 *         client.groupConsumer(GroupSettings.of("billing", "orders"), Serdes.string(), Serdes.json(Order.class))) {
 *     consumer.poll(Duration.ofSeconds(1)).forEach(record -> bill(record.value()));
 * }
 * }</pre>
 *
 * <p>Each class wraps the corresponding byte producer or consumer, and only adds a
 * {@link io.flotilla.client.typed.Serializer} or {@link io.flotilla.client.typed.Deserializer} for keys and one for
 * values. {@link io.flotilla.client.typed.Serdes} has serdes for bytes, text, numbers, JSON and protobuf. An absent key
 * or value is null on both sides and is never passed to a serializer.
 *
 * <p>If a record cannot be serialized, {@link io.flotilla.client.typed.SerializationException} is thrown before
 * anything is sent. If a record cannot be deserialized, {@code poll} throws
 * {@link io.flotilla.client.typed.DeserializationException}, which identifies the record and holds its bytes. It keeps
 * throwing until you seek past the record, and no records of other partitions are lost meanwhile. A loop uses an
 * {@link io.flotilla.client.typed.UnreadableRecords} policy instead.
 */
@NullMarked
package io.flotilla.client.typed;

import org.jspecify.annotations.NullMarked;
