package io.flotilla.broker.kafka.codec;

import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.flotilla.thirdparty.kafka.common.protocol.types.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Limits the total number of array entries in a request. An entry of two bytes becomes an object of a hundred, so a request
 * within the size limit could otherwise exhaust the heap.
 */
final class BoundedReader extends ByteBufferAccessor {
    /** More than a client needs for all partitions of a large cluster. */
    static final int ENTRIES_MAX = 200_000;

    private int lastNumber;
    private long entries;

    BoundedReader(ByteBuffer bytes) {
        super(bytes);
    }

    @Override
    public int readInt() {
        lastNumber = super.readInt();
        return lastNumber;
    }

    @Override
    public int readUnsignedVarint() {
        int number = super.readUnsignedVarint();
        lastNumber = number - 1; // compact arrays store their length plus one
        return number;
    }

    /** Kafka's classes call this right after reading an array's length, and nowhere else. */
    @Override
    public int remaining() {
        count(Math.max(0, lastNumber));
        return super.remaining();
    }

    @Override
    public List<RawTaggedField> readUnknownTaggedField(List<RawTaggedField> before, int tag, int size) {
        count(1);
        return super.readUnknownTaggedField(before, tag, size);
    }

    private void count(int more) {
        entries += more;
        if (entries > ENTRIES_MAX) {
            throw new IllegalArgumentException("its lists have more than " + ENTRIES_MAX + " entries");
        }
    }
}
