package io.flotilla.client.typed;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;

/**
 * Thrown when a record's key or value cannot be deserialized. The cause is the deserializer's exception.
 *
 * <p>The consumer's position stays at the record, so nothing is lost. To skip the record, call {@code
 * consumer.seek(failure.partition(), failure.behind())}.
 */
public final class DeserializationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ConsumerRecord record;

    DeserializationException(ConsumerRecord record, String part, RuntimeException cause) {
        super(
                record.partition() + " at offset " + record.offset() + ": the " + part
                        + " cannot be deserialized; read the topic with the deserializer it was written for,"
                        + " or seek to offset "
                        + (record.offset() + 1) + " to skip it: " + cause.getMessage(),
                cause);
        this.record = record;
    }

    /** Returns the record as it is stored, for example to send it to a dead-letter topic. */
    public ConsumerRecord record() {
        return record;
    }

    public TopicPartition partition() {
        return record.partition();
    }

    public long offset() {
        return record.offset();
    }

    /** Returns the position to seek to in order to skip the record. */
    public Position behind() {
        return Position.behind(record);
    }
}
