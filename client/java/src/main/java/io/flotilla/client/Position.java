package io.flotilla.client;

/** A position in a partition from which to read. */
public sealed interface Position {
    /** The first readable record, at the log start offset. */
    static Position beginning() {
        return new Beginning();
    }

    /** The position after the last committed record, from which only new records are read. */
    static Position end() {
        return new End();
    }

    /**
     * The record with this offset.
     *
     * @param offset 0 or more
     */
    static Position offset(long offset) {
        return new AtOffset(offset);
    }

    /**
     * The first record whose timestamp is at or after the given one, or the end if there is none.
     *
     * @param epochMillis milliseconds since 1970-01-01T00:00:00Z, 0 or more
     */
    static Position timestamp(long epochMillis) {
        return new AtTimestamp(epochMillis);
    }

    /**
     * The position from which a record is read again. Records that were returned before it are not repeated, even if
     * they lie between the parts of its value. Incomplete large values are not lost.
     */
    static Position again(ConsumerRecord record) {
        return new AtRecord(record.startOffset(), record.offset());
    }

    /** The position right after a record that was read. Incomplete large values are not lost. */
    static Position behind(ConsumerRecord record) {
        return new AtRecord(record.offset() + 1, record.offset() + 1);
    }

    /** See {@link #beginning()}. */
    record Beginning() implements Position {}

    /** See {@link #end()}. */
    record End() implements Position {}

    /** See {@link Position#offset(long)}. */
    record AtOffset(long offset) implements Position {
        public AtOffset {
            if (offset < 0) {
                throw new IllegalArgumentException("offset " + offset + " is negative");
            }
        }
    }

    /**
     * See {@link Position#again} and {@link Position#behind}.
     *
     * @param readFrom the offset of the first record to read
     * @param returnFrom records that end before this offset have already been returned
     */
    record AtRecord(long readFrom, long returnFrom) implements Position {}

    /** See {@link Position#timestamp(long)}. */
    record AtTimestamp(long epochMillis) implements Position {
        public AtTimestamp {
            if (epochMillis < 0) {
                throw new IllegalArgumentException("timestamp " + epochMillis + " ms is negative");
            }
        }
    }
}
