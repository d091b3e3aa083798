package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.SegmentedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Makes one replica durable in the required order: the segments, then the index and its mark, then the checkpoint file.
 * Only then does it delete the segments before the checkpoint's local start offset. Everything that a checkpoint refers
 * to therefore survives a crash.
 *
 * <p>Threading: thread-safe; one thread works at a time.
 */
final class Checkpointer {
    /**
     * A flush syncs this many appended bytes although the write-ahead log has them. A checkpoint that had to write many
     * megabytes at once would delay the syncs of that log.
     */
    private static final int UNSYNCED_BYTES_MAX = 1 << 20;

    private final Path directory;
    private final SegmentedLog log;
    private final Supplier<Checkpoint> capture;
    private final SegmentSideloader sideloader;
    private final long dueBytes;
    private final Duration dueInterval;
    private final LongSupplier nanoTime;
    private long writtenAtNanos;
    private long writtenAtBytes;
    private long syncedAtBytes;
    private volatile long durableStartOffset;
    private boolean finished;
    private volatile boolean finishing;
    private volatile LogPosition durable;

    /**
     * @param durable the checkpoint on disk
     * @param capture returns the state after the latest entry that was applied and published
     */
    Checkpointer(
            Path directory,
            SegmentedLog log,
            Checkpoint durable,
            Supplier<Checkpoint> capture,
            SegmentSideloader sideloader,
            StorageSettings settings,
            LongSupplier nanoTime) {
        this.directory = directory;
        this.log = log;
        this.durable = durable.position();
        this.durableStartOffset = durable.localStartOffset();
        this.capture = capture;
        this.sideloader = sideloader;
        this.dueBytes = settings.checkpointBytes();
        this.dueInterval = settings.checkpointInterval();
        this.nanoTime = nanoTime;
        this.writtenAtNanos = nanoTime.getAsLong();
    }

    /** Returns whether the local start offset has advanced since the last checkpoint. */
    boolean hasSegmentsToDelete() {
        return log.startOffset() > durableStartOffset;
    }

    LogPosition durablePosition() {
        return durable;
    }

    /**
     * Syncs the segments and writes a checkpoint if one is due. A recreated index is refilled first.
     *
     * @param admitted whether a checkpoint that is due only by time may be written now
     */
    synchronized void flush(LogPosition applied, BooleanSupplier admitted) throws IOException {
        if (finished) {
            return;
        }
        log.refillIndex(() -> capture.get().end(), () -> !finishing);
        if (applied.equals(durable)) {
            return;
        }
        long appendedBytes = log.appendedBytes();
        if (!sideloader.isAttached() || appendedBytes - Math.max(syncedAtBytes, writtenAtBytes) >= UNSYNCED_BYTES_MAX) {
            syncedAtBytes = appendedBytes;
            log.makeDurable(log.end());
        }
        boolean due = log.appendedBytes() - writtenAtBytes >= dueBytes
                || (nanoTime.getAsLong() - writtenAtNanos >= dueInterval.toNanos()
                        && (!sideloader.isAttached() || hasSegmentsToDelete() || admitted.getAsBoolean()));
        if (due) {
            checkpoint();
        }
    }

    /** Makes everything that was applied before the call durable. */
    synchronized void checkpoint() throws IOException {
        if (finished) {
            return;
        }
        long appendedBytes = log.appendedBytes(); // before the capture, which may include more
        Checkpoint captured = capture.get();
        if (!captured.position().equals(durable)) {
            write(captured);
            deleteUnneeded(captured);
        }
        writtenAtBytes = appendedBytes;
        writtenAtNanos = nanoTime.getAsLong();
    }

    /**
     * Makes the files of a compaction part of the log. No checkpoint is written after a failure, because it is unknown
     * which files are valid.
     */
    synchronized void commitCompaction(CleanedRange cleaned) throws IOException {
        if (finished) {
            return;
        }
        finished = true;
        Checkpoint captured = capture.get().with(cleaned);
        write(captured);
        log.replace(cleaned);
        finished = false;
        deleteUnneeded(captured);
    }

    private void write(Checkpoint captured) throws IOException {
        log.makeDurable(captured.end());
        log.markIndexed(captured.end());
        CheckpointFile.write(directory, captured);
        durable = captured.position();
        durableStartOffset = captured.localStartOffset();
        sideloader.checkpointed(captured.position().index());
    }

    private void deleteUnneeded(Checkpoint written) throws IOException {
        if (!written.awaitsCompaction()) {
            log.deleteBefore(written.localStartOffset());
        }
    }

    /** Stops checkpointing, after a final checkpoint if the state can be trusted. The log may be closed afterwards. */
    void finish(boolean trusted) throws IOException {
        finishing = true; // before the lock, which is held while the index is filled
        synchronized (this) {
            try {
                if (trusted) {
                    checkpoint();
                }
            } finally {
                finished = true;
            }
        }
    }
}
