package io.flotilla.raftlog.segment;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.IndexEntry;
import io.flotilla.raftlog.index.LogIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches at the end of a log. Segment boundaries and index entries depend only on the content: a segment rolls
 * before a batch that would not fit, and a batch is indexed if it is the first of its segment or starts at least
 * {@link #INDEX_INTERVAL_BYTES} after the last indexed one.
 *
 * <p>Threading: confined to the thread that applies the log.
 */
final class SegmentWriter {
    /** The minimum distance between two index entries. */
    static final int INDEX_INTERVAL_BYTES = 16 << 10;

    private final Path directory;
    private final LogIndex index;
    private final SegmentFileCache files;
    private final ByteBuffer placedHeader = ByteBuffer.allocate(StoredBatch.AFTER_LEADER_EPOCH);
    private final List<IndexEntry> unwrittenEntries = new ArrayList<>();
    private final List<Segment> newSegments = new ArrayList<>();
    private final Set<Long> sideloadedBases;
    private volatile int segmentBytesMax; // any thread may read it
    private @Nullable ByteBuffer staging;
    private Segment active;
    private long endOffset;
    private int activeBytes;
    private long maxTimestamp;
    private int lastEntryAt;
    private long appendedBytes;

    /**
     * @param active the active segment, truncated to the log's end; the caller keeps ownership
     * @param lastEntryAt the position of its last index entry; meaningless while it is empty
     * @param sideloadedBases the later segments whose files exist and must be kept
     */
    SegmentWriter(
            Path directory,
            int segmentBytesMax,
            LogIndex index,
            SegmentFileCache files,
            Segment active,
            LogEnd end,
            int lastEntryAt,
            Set<Long> sideloadedBases) {
        this.sideloadedBases = new HashSet<>(sideloadedBases);
        this.directory = directory;
        this.segmentBytesMax = segmentBytesMax;
        this.index = index;
        this.files = files;
        this.active = active;
        this.endOffset = end.endOffset();
        this.activeBytes = end.activeBytes();
        this.maxTimestamp = end.maxTimestamp();
        this.lastEntryAt = lastEntryAt;
    }

    /** Appends a batch at the log's end. It may wait in memory until {@link #finish}. */
    void append(RecordBatch batch, int leaderEpoch) throws IOException {
        if (activeBytes + (long) batch.sizeInBytes() > segmentBytesMax) {
            roll();
        }
        ByteBuffer bytes = batch.buffer();
        stage(StoredBatch.placedHeader(placedHeader, bytes, endOffset, leaderEpoch));
        stage(bytes.position(StoredBatch.AFTER_LEADER_EPOCH));
        advance(batch);
    }

    /** Appends a batch whose bytes are already at the end of the active segment. Nothing may be staged. */
    void appendWritten(RecordBatch batch) {
        active.appendWritten(batch.sizeInBytes());
        advance(batch);
    }

    private void advance(RecordBatch batch) {
        if (isIndexed(activeBytes, lastEntryAt)) {
            unwrittenEntries.add(new IndexEntry(endOffset, active.baseOffset(), activeBytes, maxTimestamp));
            lastEntryAt = activeBytes;
        }
        activeBytes += batch.sizeInBytes();
        appendedBytes += batch.sizeInBytes();
        endOffset += batch.lastOffsetDelta() + 1L;
        maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        active.include(batch.maxTimestamp());
    }

    /** Returns whether the batch at a position gets an index entry, given the position of the previous entry. */
    static boolean isIndexed(int position, int lastEntryAt) {
        return position == 0 || position - lastEntryAt >= INDEX_INTERVAL_BYTES;
    }

    int segmentBytesMax() {
        return segmentBytesMax;
    }

    void resize(int bytesMax) {
        segmentBytesMax = bytesMax;
    }

    /** Closes the active segment and starts a new one, unless it is empty. */
    void roll() throws IOException {
        if (activeBytes > 0) {
            writeStaged();
            active.seal();
            active = sideloadedBases.remove(endOffset)
                    ? Segment.adopt(directory, endOffset, files)
                    : Segment.create(directory, endOffset, files);
            newSegments.add(active);
            activeBytes = 0;
        }
    }

    private void stage(ByteBuffer bytes) throws IOException {
        int from = bytes.position();
        int end = bytes.limit();
        while (from < end) {
            if (staging == null) {
                staging = StagingBuffers.borrow();
            }
            int count = Math.min(end - from, staging.remaining());
            staging.put(bytes.slice(from, count));
            from += count;
            if (!staging.hasRemaining()) {
                writeStaged();
            }
        }
    }

    private void writeStaged() throws IOException {
        ByteBuffer staged = staging;
        if (staged != null) {
            staging = null;
            active.append(staged.flip());
            StagingBuffers.release(staged);
        }
    }

    /** Writes the buffered bytes and index entries, so that a view with {@link #end} may be published. */
    void finish() throws IOException {
        writeStaged();
        index.add(unwrittenEntries);
        unwrittenEntries.clear();
    }

    LogEnd end() {
        return new LogEnd(endOffset, active.baseOffset(), activeBytes, maxTimestamp);
    }

    /** Returns the bytes appended since this writer was created. */
    long appendedBytes() {
        return appendedBytes;
    }

    /** Returns the segments created since the last call; the caller then owns them. */
    List<Segment> takeNewSegments() {
        List<Segment> taken = List.copyOf(newSegments);
        newSegments.clear();
        return taken;
    }
}
