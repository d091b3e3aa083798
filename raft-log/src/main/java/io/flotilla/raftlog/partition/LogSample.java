package io.flotilla.raftlog.partition;

import java.util.OptionalInt;

/**
 * What a replica has at one offset, for a comparison with another replica.
 *
 * @param epoch the leader epoch of the record; empty if it is unknown, as before the log start offset
 * @param batchCrc the checksum of its batch; also empty if that is compacted or the replica has stopped
 */
public record LogSample(long highWatermark, OptionalInt epoch, OptionalInt batchCrc) {
    /** The sample of a replica without records. */
    public static final LogSample EMPTY = new LogSample(0, OptionalInt.empty(), OptionalInt.empty());

    /** Returns whether this log is at least as long as the other, and differs in nothing that both samples have. */
    public boolean covers(LogSample other) {
        return highWatermark >= other.highWatermark && agree(epoch, other.epoch) && agree(batchCrc, other.batchCrc);
    }

    private static boolean agree(OptionalInt one, OptionalInt other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }
}
