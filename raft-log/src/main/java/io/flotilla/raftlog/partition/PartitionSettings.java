package io.flotilla.raftlog.partition;

import lombok.With;

/**
 * The size limits of a partition.
 *
 * @param segmentBytesMax a segment rolls before it would exceed this; 64 KiB to 1 GiB. Every replica starts with the
 *     same size and changes it at the same entry of the log, so that the files are byte-identical
 * @param batchBytesMax the largest record batch that a leader accepts, in bytes; 1 KiB to 16 MiB, at most
 *     segmentBytesMax. It does not apply to entries already in the log, so it may change at any time
 */
public record PartitionSettings(int segmentBytesMax, @With int batchBytesMax) {
    /** No partition takes a larger batch. */
    public static final int BATCH_BYTES_LIMIT = 16 << 20;

    public static final PartitionSettings DEFAULT = new PartitionSettings(128 << 20, 1_048_588);

    public PartitionSettings {
        if (segmentBytesMax < 64 << 10 || segmentBytesMax > 1 << 30) {
            throw new IllegalArgumentException("segment.bytes " + segmentBytesMax + " is outside [65536, 1073741824]");
        }
        if (batchBytesMax < 1 << 10 || batchBytesMax > BATCH_BYTES_LIMIT || batchBytesMax > segmentBytesMax) {
            throw new IllegalArgumentException("max.message.bytes " + batchBytesMax
                    + " is outside [1024, 16777216] or above segment.bytes " + segmentBytesMax);
        }
    }

    /** Returns the settings with another segment size, and with a batch limit that fits it. */
    public PartitionSettings withSegmentBytesMax(int bytesMax) {
        return new PartitionSettings(bytesMax, Math.min(batchBytesMax, bytesMax));
    }
}
