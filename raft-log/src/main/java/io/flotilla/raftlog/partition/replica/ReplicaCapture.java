package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.partition.state.Checkpoint;
import io.flotilla.raftlog.partition.state.RestoredReplica;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.CorruptLog;
import io.flotilla.raftlog.segment.LogSlice;
import io.flotilla.raftlog.segment.SegmentDescription;
import io.flotilla.raftlog.segment.SegmentedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * A replica's state after one entry, with the files that the archive does not have. Pinned files stay readable whatever happens to
 * the replica. Reading another one fails once retention or compaction has removed it.
 *
 * <p>Threading: used by one thread at a time. The receiver closes it.
 */
public final class ReplicaCapture implements AutoCloseable {
    /** A capture with more closed files than this pins none of them. */
    static final int PINNED_MAX = 256;

    private final PartitionReplica replica;
    private final SegmentedLog log;
    private final Checkpoint checkpoint;
    private final List<SegmentDescription> files;
    private final Semaphore pins;
    private final Map<Long, LogSlice> pinned = new HashMap<>();
    private int permits;
    private boolean holdsCompaction;

    /** @param pins one permit for each closed file that the broker's captures may keep open */
    ReplicaCapture(PartitionReplica replica, SegmentedLog log, Checkpoint current, Semaphore pins) throws IOException {
        SegmentedLog.FileList listed = log.filesUpTo(current.end());
        this.replica = replica;
        this.log = log;
        this.pins = pins;
        this.checkpoint = RestoredReplica.withoutProducers(current).with(cleanedOf(current, listed));
        long from =
                Math.max(checkpoint.firstNeededOffset(), checkpoint.archive().endOffset());
        this.files = listed.segments().stream()
                .filter(segment -> segment.endOffset() > from && !segment.isEmpty())
                .toList();
        long firstOffset =
                files.isEmpty() ? current.end().endOffset() : files.get(0).baseOffset();
        if (firstOffset > from
                || checkpoint.cleaned().number()
                        > current.compactions().newest().number()) {
            throw new IOException("the files of partition " + replica.id() + " changed while they were listed");
        }
    }

    /** A pending compaction of trimmed records needs no files. */
    private static CleanedRange cleanedOf(Checkpoint current, SegmentedLog.FileList listed) {
        long upTo = current.compactions().newest().upTo();
        return upTo <= current.logStartOffset()
                ? CleanedRange.trimmed(current.compactions().newest().number(), upTo)
                : listed.cleaned();
    }

    /** Returns the state, without producers. */
    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Returns the files, oldest first. None is empty. */
    public List<SegmentDescription> files() {
        return files;
    }

    /** Pins the active segment, which is open anyway, and the others if the limits allow it. */
    void pin() throws IOException {
        int closed = Math.max(0, files.size() - 1);
        permits = closed <= PINNED_MAX && pins.tryAcquire(closed) ? closed : 0;
        for (SegmentDescription file : files.subList(closed - permits, files.size())) {
            pinned.put(file.baseOffset(), open(file));
        }
    }

    /** Opens a file of the replica, which stays readable until the caller closes the slice. */
    public LogSlice open(SegmentDescription file) throws IOException {
        return log.openFile(file, checkpoint.cleaned().compactionOf(file.baseOffset()));
    }

    /** Fills a buffer from one of the files. */
    public void read(SegmentDescription file, ByteBuffer target, int position) throws IOException {
        LogSlice slice = pinned.get(file.baseOffset());
        if (slice != null) {
            slice.read(target, position);
            return;
        }
        holdCompaction();
        try (LogSlice opened = open(file)) {
            opened.read(target, position);
        }
    }

    /** Otherwise a partition that is compacted more often than it can be uploaded would never be backed up. */
    private void holdCompaction() {
        if (holdsCompaction) {
            replica.compactionHold().read(System.nanoTime());
        } else {
            replica.compactionHold().offered(checkpoint.cleaned().number(), System.nanoTime());
            holdsCompaction = true;
        }
    }

    /** Stops the replica, so that it is repaired. */
    public void reportDamage(CorruptLog damage) {
        replica.applied().reportDamage(log, damage);
    }

    @Override
    public void close() {
        pinned.values().forEach(LogSlice::close);
        pinned.clear();
        pins.release(permits);
        permits = 0;
    }
}
