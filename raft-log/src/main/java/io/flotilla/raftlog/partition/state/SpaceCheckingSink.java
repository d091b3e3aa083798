package io.flotilla.raftlog.partition.state;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.catchup.DiskSpace;
import io.flotilla.raftlog.compaction.Compactor;
import java.io.IOException;

/**
 * Stops a compaction before its output leaves less than half of the disk's reserve, at which the broker pauses its replicas. An
 * output of up to a quarter of the reserve is not checked, because compacting may be the only way to free a full disk.
 *
 * <p>Threading: confined to one thread.
 */
final class SpaceCheckingSink implements Compactor.Sink {
    private static final int BYTES_PER_CHECK = 64 << 10;

    private final DiskSpace space;
    private final Compactor.Sink output;
    private long allowedBytes;

    SpaceCheckingSink(DiskSpace space, Compactor.Sink output) {
        this.space = space;
        this.output = output;
        this.allowedBytes = space.reserveBytes() / 4;
    }

    @Override
    public void add(RecordBatch batch) throws IOException {
        if (batch.sizeInBytes() > allowedBytes) {
            allowedBytes = Math.max(batch.sizeInBytes(), BYTES_PER_CHECK);
            long freeBytes = space.free().get();
            if (freeBytes - allowedBytes < space.reserveBytes() / 2) {
                throw new IOException("compaction must leave half of disk.reserve.bytes (" + space.reserveBytes()
                        + "), but the disk has " + freeBytes
                        + " bytes free; free some space, or trim the partition to its end");
            }
        }
        allowedBytes -= batch.sizeInBytes();
        output.add(batch);
    }
}
