package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.RaftSettings;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when a group takes its next checkpoint (Raft dissertation, §5.1.2): after enough applied bytes, or after an
 * interval in which anything was applied.
 *
 * <p>Threading: thread-safe.
 */
public final class CheckpointSchedule {
    private final long intervalNanos;
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean appliedSince;
    private volatile long takenNanos;

    /** @param spread any number that differs between groups, which staggers their first checkpoints */
    public CheckpointSchedule(RaftSettings.Checkpoints settings, int spread, long nowNanos) {
        this.intervalNanos = settings.interval().toNanos();
        this.bytesMax = settings.bytes();
        this.takenNanos = nowNanos - Math.floorMod((long) spread, Math.max(1, intervalNanos / 2));
    }

    /** Counts an applied entry. Returns true once per checkpoint, for the entry that reaches the byte limit. */
    public boolean applied(int entryBytes) {
        if (!appliedSince) {
            appliedSince = true;
        }
        long now = bytes.addAndGet(entryBytes);
        return now >= bytesMax && now - entryBytes < bytesMax;
    }

    public boolean isDue(long nowNanos) {
        return appliedSince && (bytes.get() >= bytesMax || nowNanos - takenNanos >= intervalNanos);
    }

    public void taken(long nowNanos) {
        appliedSince = false;
        bytes.set(0);
        takenNanos = nowNanos;
    }
}
