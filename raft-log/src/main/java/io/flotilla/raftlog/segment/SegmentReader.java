package io.flotilla.raftlog.segment;

import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.index.IndexEntry;
import io.flotilla.raftlog.index.LogIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Finds and reads batches in a view by scanning the headers from the preceding index entry. It caches where each read
 * ended, so a sequential consumer needs neither an index lookup nor a scan.
 *
 * <p>Threading: thread-safe.
 */
final class SegmentReader {
    /** Cached ends of earlier reads, about as many as a partition has readers; a power of two. */
    private static final int RESUME_POINTS_MAX = 64;

    /** Above this size a zero-copy transfer is cheaper than a read; below it, the extra system calls cost more. */
    private static final int READ_BYTES_MAX = 64 << 10;

    /** Batches around one without records are read too, up to this size, so that the caller can remove it. */
    private static final int WITH_EMPTY_BYTES_MAX = 1 << 20;

    private final LogIndex index;
    private final AtomicReferenceArray<@Nullable ResumePoint> resumePoints =
            new AtomicReferenceArray<>(RESUME_POINTS_MAX);

    SegmentReader(LogIndex index) {
        this.index = index;
    }

    /** The position of the batch that starts at an offset, if it is in that segment. */
    private record ResumePoint(long offset, Segment segment, int position) {}

    /**
     * @param offset   from the view's start, below its end
     * @param maxBytes 1 or more; the first batch comes whole even if larger
     */
    BatchSlice read(LogView view, long offset, int maxBytes) throws IOException {
        int number = view.segmentOf(offset);
        SegmentFile file = view.segments().get(number).file();
        file.retain();
        try {
            return read(view, number, positionOf(view, number, offset), offset, Long.MAX_VALUE, maxBytes);
        } finally {
            file.release();
        }
    }

    /**
     * Locates the batches that {@link #read} would return, and reads them only if they are small or one has no records.
     *
     * @param offset from the view's start, below its end
     * @param upTo above {@code offset}; no batch from here on is included
     * @param maxBytes 1 or more
     * @param atLeastOneBatch whether a first batch that is larger is returned whole, instead of nothing
     */
    LogSlice locate(LogView view, long offset, long upTo, int maxBytes, boolean atLeastOneBatch) throws IOException {
        int number = view.segmentOf(offset);
        SegmentFile file = view.segments().get(number).file();
        file.retain();
        boolean used = false;
        try {
            int position = positionOf(view, number, offset);
            if (!atLeastOneBatch && !fits(view, number, position, maxBytes)) {
                return LogSlice.of(new BatchSlice(ByteBuffer.allocate(0), offset));
            }
            if (Math.min(maxBytes, view.bytesOf(number) - position) <= READ_BYTES_MAX) {
                return LogSlice.of(read(view, number, position, offset, upTo, maxBytes));
            }
            StoredBatch last = lastWithin(view, number, position, offset, upTo, maxBytes);
            if (last == null) {
                return LogSlice.of(
                        read(view, number, position, offset, upTo, Math.min(maxBytes, WITH_EMPTY_BYTES_MAX)));
            }
            file.load(position, last.end() - position);
            used = true;
            return LogSlice.in(file, position, last.end() - position, last.nextOffset());
        } finally {
            if (!used) {
                file.release();
            }
        }
    }

    /** Returns whether the batch at a position has at most this size. Reads no more than its header. */
    private static boolean fits(LogView view, int number, int position, int maxBytes) throws IOException {
        if (view.bytesOf(number) - position <= maxBytes) {
            return true;
        }
        Segment segment = view.segments().get(number);
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        segment.file().read(header, position);
        return segment.batchAt(header, 0, position).sizeInBytes() <= maxBytes;
    }

    /**
     * Returns the offset itself or, if compaction has removed all records from there to the end of its batch, the start
     * of the next batch that has a record. The last batch of the log, or before {@code upTo}, is never skipped, since it tells a reader that it has
     * reached the end.
     */
    long skipGaps(LogView view, long offset, long upTo) throws IOException {
        long at = offset;
        while (view.segments().get(view.segmentOf(at)).isCleaned()) {
            BatchSlice first = read(view, at, 1);
            if (first.nextOffset() >= Math.min(upTo, view.end().endOffset())
                    || hasRecordFrom(RecordBatch.at(first.bytes(), 0), at)) {
                break;
            }
            at = first.nextOffset();
        }
        return at;
    }

    private static boolean hasRecordFrom(RecordBatch batch, long offset) {
        boolean withoutGaps = batch.recordCount() == batch.lastOffsetDelta() + 1L;
        boolean hasAnyFromBase = offset == batch.baseOffset() && batch.recordCount() > 0;
        return withoutGaps || hasAnyFromBase || batch.records().stream().anyMatch(record -> record.offset() >= offset);
    }

    /** Returns null if a batch up to the last one has no records. */
    private @Nullable StoredBatch lastWithin(
            LogView view, int number, int position, long offset, long upTo, int maxBytes) throws IOException {
        Segment segment = view.segments().get(number);
        BatchCursor batches = new BatchCursor(segment, position, view.bytesOf(number));
        StoredBatch last = segment.requireHolds(batches.next(), offset, position);
        for (StoredBatch next = batches.next();
                !last.isEmpty() && next != null && next.end() - position <= maxBytes && next.baseOffset() < upTo;
                next = batches.next()) {
            last = segment.requireHolds(next, last.nextOffset(), last.end());
        }
        if (last.isEmpty()) {
            return null;
        }
        remember(new ResumePoint(last.nextOffset(), segment, last.end()));
        return last;
    }

    private int positionOf(LogView view, int number, long offset) throws IOException {
        int position = resumePosition(view.segments().get(number), offset);
        return position < 0 ? find(view, number, offset).position() : position;
    }

    private BatchSlice read(LogView view, int number, int position, long offset, long upTo, int maxBytes)
            throws IOException {
        Segment segment = view.segments().get(number);
        ByteBuffer bytes = ByteBuffer.allocate(Math.min(maxBytes, view.bytesOf(number) - position));
        segment.file().read(bytes, position);
        int whole = 0;
        long nextOffset = offset;
        while (bytes.limit() - whole >= RecordBatch.HEADER_BYTES && nextOffset < upTo) {
            StoredBatch batch =
                    segment.requireHolds(segment.batchAt(bytes, whole, position + whole), nextOffset, position + whole);
            if (batch.sizeInBytes() > bytes.limit() - whole) {
                break;
            }
            whole += batch.sizeInBytes();
            nextOffset = batch.nextOffset();
        }
        if (whole == 0) {
            return readOne(view, number, offset, position);
        }
        remember(new ResumePoint(nextOffset, segment, position + whole));
        return new BatchSlice(bytes.slice(0, whole), nextOffset);
    }

    private BatchSlice readOne(LogView view, int number, long offset, int position) throws IOException {
        Segment segment = view.segments().get(number);
        StoredBatch batch =
                segment.requireHolds(new BatchCursor(segment, position, view.bytesOf(number)).next(), offset, position);
        remember(new ResumePoint(batch.nextOffset(), segment, batch.end()));
        return new BatchSlice(bytesOf(segment, batch), batch.nextOffset());
    }

    private static ByteBuffer bytesOf(Segment segment, StoredBatch batch) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        segment.file().read(bytes, batch.position());
        return bytes.flip();
    }

    /**
     * Reads one header, and those of the few batches between the preceding index entry and that header.
     *
     * @param offset from the view's start, below its end
     * @return the timestamp of the first record of the batch that holds the offset, or of the next batch that has records if that one is empty or a marker
     */
    long batchTimestamp(LogView view, long offset) throws IOException {
        StoredBatch batch = headerAt(view, offset);
        while ((batch.isEmpty() || batch.control())
                && batch.nextOffset() < view.end().endOffset()) {
            batch = headerAt(view, batch.nextOffset());
        }
        return batch.firstTimestamp();
    }

    private StoredBatch headerAt(LogView view, long offset) throws IOException {
        int number = view.segmentOf(offset);
        SegmentFile file = view.segments().get(number).file();
        file.retain();
        try {
            return find(view, number, offset);
        } finally {
            file.release();
        }
    }

    /**
     * Finds the first record of the view with the given timestamp or a later one. The index leads there unless an
     * earlier record has a future timestamp. In that case segments are skipped by their known timestamps, and a segment
     * without that information is scanned once.
     */
    Optional<LogRecord> firstAtOrAfter(LogView view, long timestampMillis) throws IOException {
        if (view.end().maxTimestamp() < timestampMillis
                || view.startOffset() == view.end().endOffset()) {
            return Optional.empty();
        }
        long from = Math.max(
                view.startOffset(), index.lastBeforeTime(timestampMillis).orElse(view.startOffset()));
        if (from >= view.end().endOffset()) { // the index may know more of the log than the view shows
            return Optional.empty();
        }
        for (int number = view.segmentOf(from); number < view.segments().size(); number++) {
            Segment segment = view.segments().get(number);
            if (isOlder(segment, view.bytesOf(number), timestampMillis)) {
                continue;
            }
            segment.file().retain();
            try {
                Optional<LogRecord> found = search(view, number, from, timestampMillis);
                if (found.isPresent()) {
                    return found;
                }
            } finally {
                segment.file().release();
            }
        }
        return Optional.empty();
    }

    /**
     * Finds the first record with the view's largest timestamp. The log's end has that timestamp, unless its record was
     * trimmed; the remaining records are then searched.
     */
    Optional<LogRecord> latestByTime(LogView view) throws IOException {
        Optional<LogRecord> found = firstAtOrAfter(view, view.end().maxTimestamp());
        if (found.isPresent() || view.startOffset() == view.end().endOffset()) {
            return found;
        }
        int first = view.segmentOf(view.startOffset());
        long latest = latestFrom(view, first);
        for (int number = view.segments().size() - 1; number > first; number--) {
            // The known value is only an upper bound: after an index rebuild it may be the time of a deleted record.
            if (view.segments().get(number).maxTimestamp().orElse(Long.MAX_VALUE) > latest) {
                latest = Math.max(latest, maxTimestamp(view, number));
            }
        }
        return firstAtOrAfter(view, latest);
    }

    /** Largest timestamp of a segment's records from the view's start on. */
    private long latestFrom(LogView view, int number) throws IOException {
        Segment segment = view.segments().get(number);
        segment.file().retain();
        try {
            StoredBatch start = find(view, number, view.startOffset());
            long latest = RecordBatch.at(bytesOf(segment, start), 0).records().stream()
                    .filter(record -> record.offset() >= view.startOffset())
                    .mapToLong(LogRecord::timestampMillis)
                    .max()
                    .orElse(IndexEntry.NONE_BEFORE);
            BatchCursor batches =
                    new BatchCursor(segment, start.position() + start.sizeInBytes(), view.bytesOf(number));
            for (StoredBatch batch = batches.next(); batch != null; batch = batches.next()) {
                latest = Math.max(latest, batch.maxTimestamp());
            }
            return latest;
        } finally {
            segment.file().release();
        }
    }

    /** Returns whether all records of a segment are known to be older than the timestamp. */
    private static boolean isOlder(Segment segment, int bytes, long timestampMillis) {
        OptionalLong latest = segment.maxTimestamp();
        TimestampSearchHint searched = segment.searched();
        return (latest.isPresent() && latest.getAsLong() < timestampMillis)
                || (searched.bytes() >= bytes && searched.allowsSkipping(timestampMillis));
    }

    /** Searches one segment. Records before {@code from} are not in the view, or older than the timestamp. */
    private Optional<LogRecord> search(LogView view, int number, long from, long timestampMillis) throws IOException {
        Segment segment = view.segments().get(number);
        int end = view.bytesOf(number);
        int position = from > segment.baseOffset() ? find(view, number, from).position() : 0;
        long latest = position == 0 || from == view.startOffset() ? IndexEntry.NONE_BEFORE : timestampMillis - 1;
        TimestampSearchHint searched = segment.searched();
        if (searched.allowsSkipping(timestampMillis) && searched.bytes() >= position) {
            position = Math.min(searched.bytes(), end); // another search may have seen more of the log than this one
            latest = searched.latest();
        }
        BatchCursor batches = new BatchCursor(segment, position, end);
        for (StoredBatch batch = batches.next(); batch != null; batch = batches.next()) {
            if (batch.maxTimestamp() >= timestampMillis) {
                Optional<LogRecord> found = firstIn(segment, batch, view.startOffset(), timestampMillis);
                if (found.isPresent()) {
                    return found;
                }
                latest = Math.max(latest, timestampMillis - 1); // the matching records have been trimmed
            } else {
                latest = Math.max(latest, batch.maxTimestamp());
            }
        }
        segment.searched(new TimestampSearchHint(end, latest));
        return Optional.empty();
    }

    private static Optional<LogRecord> firstIn(Segment segment, StoredBatch batch, long startOffset, long timestamp)
            throws IOException {
        return RecordBatch.at(bytesOf(segment, batch), 0).records().stream()
                .filter(found -> found.offset() >= startOffset && found.timestampMillis() >= timestamp)
                .findFirst();
    }

    private int resumePosition(Segment segment, long offset) {
        ResumePoint point = resumePoints.get(slotOf(offset));
        return point != null && point.offset() == offset && point.segment().equals(segment) ? point.position() : -1;
    }

    private void remember(ResumePoint point) {
        resumePoints.set(slotOf(point.offset()), point);
    }

    private static int slotOf(long offset) {
        return Long.hashCode(offset) & (RESUME_POINTS_MAX - 1);
    }

    /** Largest timestamp of a segment's records. */
    long maxTimestamp(LogView view, int number) throws IOException {
        Segment segment = view.segments().get(number);
        segment.file().retain();
        try {
            long latest = IndexEntry.NONE_BEFORE;
            BatchCursor batches = new BatchCursor(segment, 0, view.bytesOf(number));
            for (StoredBatch batch = batches.next(); batch != null; batch = batches.next()) {
                latest = Math.max(latest, batch.maxTimestamp());
            }
            return latest;
        } finally {
            segment.file().release();
        }
    }

    /** Finds the batch that holds an offset. */
    private StoredBatch find(LogView view, int number, long offset) throws IOException {
        Segment segment = view.segments().get(number);
        int from = segment.positionNear(offset, index);
        BatchCursor batches = new BatchCursor(segment, from, view.bytesOf(number));
        for (StoredBatch batch = batches.next(); batch != null; batch = batches.next()) {
            if (batch.lastOffset() >= offset) {
                return batch;
            }
        }
        throw segment.corrupt("no batch holds offset " + offset + " after byte " + from);
    }
}
