package io.flotilla.mirror.source;

import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Bounds the bytes of one poll. Kafka's consumer limits only their compressed size and the number of records. When a deserializer
 * throws, it returns the records so far, and offers the same record again in the next poll.
 *
 * <p>Threading: confined to the thread that polls.
 */
final class PollBudget implements Deserializer<byte[]> {
    static final int BYTES_MAX = 8 << 20;

    private long usedBytes;

    /** Called before each poll, so its first record is always accepted. */
    void reset() {
        usedBytes = 0;
    }

    @Override
    public byte[] deserialize(String topic, byte[] value) {
        if (usedBytes >= BYTES_MAX) {
            throw new SerializationException("this poll already has " + usedBytes + " bytes of values");
        }
        usedBytes += value.length;
        return value;
    }
}
