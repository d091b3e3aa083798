package io.flotilla.client;

import java.util.OptionalInt;
import lombok.With;

/**
 * A group's committed position in a partition.
 *
 * @param offset the offset of the next record to process, which is one past the last processed record; 0 or more
 * @param leaderEpoch the leader epoch of the last processed record; empty if unknown
 * @param metadata any text that the application wants to store with the offset; the broker limits it, by default to
 *     4,096 bytes of UTF-8
 */
public record CommittedOffset(
        long offset, OptionalInt leaderEpoch, @With String metadata) {
    public CommittedOffset {
        if (offset < 0) {
            throw new IllegalArgumentException("offset " + offset + " is negative");
        }
    }

    /** Returns an offset without a leader epoch or metadata. */
    public static CommittedOffset of(long offset) {
        return new CommittedOffset(offset, OptionalInt.empty(), "");
    }
}
