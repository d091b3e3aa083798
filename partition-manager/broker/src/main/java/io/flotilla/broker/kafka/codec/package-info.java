/**
 * The wire format of Kafka's protocol. {@link io.flotilla.broker.kafka.codec.RequestDecoder} turns a frame into a request, and
 * {@link io.flotilla.broker.kafka.codec.ResponseEncoder} a response into a frame; neither copies records. The message classes are
 * Kafka's own, relocated to another package. Handlers use them as values, with the error codes of the newest
 * version; {@code ErrorVersions} replaces those that an older request does not know.
 */
@NullMarked
package io.flotilla.broker.kafka.codec;

import org.jspecify.annotations.NullMarked;
