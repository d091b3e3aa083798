package io.flotilla.raftlog.segment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.compaction.KeyFingerprint;
import io.flotilla.raftlog.index.KeyIndex;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One replica's log of a partition: committed batches in files named {@code <base offset, 20 digits>.log}.
 *
 * <p>Threading: one thread at a time calls {@link #append}, {@link #publish} and {@link #advanceStart}. Any thread may
 * read, and sees at least the last published end. One thread at a time calls {@link #makeDurable} and
 * {@link #deleteBefore}, concurrently with the others. Nothing waits for a read, because a {@link SegmentFile} is
 * reference-counted. {@link #close} may run concurrently only with reads, which then fail.
 */
public final class SegmentedLog implements AutoCloseable {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final Path directory;
    private final LogIndex index;
    private final SegmentWriter writer;
    private final SegmentReader reader;
    private final SegmentFileCache files;
    private final Object viewLock = new Object();
    private final Object replaceLock = new Object();

    @GuardedBy("replaceLock")
    private CleanedRange cleaned;

    private volatile LogView
            view; // replaced under the lock: one thread moves its end, another drops its first segments
    private volatile long appendedBytes;
    private volatile boolean closed;
    private long durableBase;

    private SegmentedLog(
            Path directory,
            LogIndex index,
            SegmentWriter writer,
            LogView view,
            CleanedRange cleaned,
            SegmentFileCache files) {
        this.cleaned = cleaned;
        this.files = files;
        this.directory = directory;
        this.index = index;
        this.writer = writer;
        this.reader = new SegmentReader(index);
        this.view = view;
        this.durableBase = view.end().activeBase();
    }

    /**
     * Opens the log in a directory and truncates everything after {@code end}.
     *
     * @param segmentBytesMax a segment rolls before a batch that would make it larger, in bytes
     * @param startOffset segments entirely before it are deleted, in case a crash interrupted {@link #deleteBefore}
     * @param end the files are durable up to here
     * @param files limits the open files of this and other logs
     * @throws IOException if the files are missing or incomplete up to {@code end}
     */
    public static SegmentedLog open(
            Path directory, int segmentBytesMax, LogIndex index, long startOffset, LogEnd end, SegmentFileCache files)
            throws IOException {
        return open(directory, segmentBytesMax, index, startOffset, end, CleanedRange.NONE, files);
    }

    /** Opens a log whose first part may be compacted, and finishes a {@link #replace} that a crash interrupted. */
    public static SegmentedLog open(
            Path directory,
            int segmentBytesMax,
            LogIndex index,
            long startOffset,
            LogEnd end,
            CleanedRange cleaned,
            SegmentFileCache files)
            throws IOException {
        return open(directory, segmentBytesMax, index, startOffset, end, cleaned, List.of(), files);
    }

    /** Opens a log, and keeps the sideloaded batches after its end for {@link #appendWritten}. */
    public static SegmentedLog open(
            Path directory,
            int segmentBytesMax,
            LogIndex index,
            long startOffset,
            LogEnd end,
            CleanedRange cleaned,
            List<Extent> sideloaded,
            SegmentFileCache files)
            throws IOException {
        SegmentRecovery.Recovered recovered =
                SegmentRecovery.recover(directory, startOffset, end, cleaned, sideloaded, index, files);
        List<Segment> segments = List.copyOf(recovered.segments());
        Segment active = segments.getLast();
        return new SegmentedLog(
                directory,
                index,
                new SegmentWriter(
                        directory,
                        segmentBytesMax,
                        index,
                        files,
                        active,
                        end,
                        recovered.lastEntryAt(),
                        recovered.sideloadedBases()),
                new LogView(segments, startOffset, end),
                cleaned,
                files);
    }

    /** Opens a log with its own limit of open files. */
    public static SegmentedLog open(Path directory, int segmentBytesMax, LogIndex index, long startOffset, LogEnd end)
            throws IOException {
        return open(directory, segmentBytesMax, index, startOffset, end, SegmentFileCache.ofProcess());
    }

    public long startOffset() {
        return view.startOffset();
    }

    /**
     * Returns a number that changes when batches are replaced, and that no other log of this process has. Appending and trimming
     * keep it. Batches and aborted transactions from different versions must not be combined.
     */
    public long version() {
        return view.version();
    }

    /** Returns the base offset of the first file, which may precede the log start offset. */
    public long firstOffset() {
        return view.segments().get(0).baseOffset();
    }

    /** End of what is published; its offset is the high watermark. */
    public LogEnd end() {
        return view.end();
    }

    /**
     * Appends a batch at the end of what was appended. Readers see it after {@link #publish}.
     *
     * @param batch left as it is; its copy in the file has the offset and the epoch in its header
     */
    public void append(RecordBatch batch, int leaderEpoch) throws IOException {
        writer.append(batch, leaderEpoch);
    }

    /**
     * Appends batches that an {@link ExtentWriter} has written at the published end. All earlier appends must have been
     * published.
     */
    public void appendWritten(List<RecordBatch> batches) {
        batches.forEach(writer::appendWritten);
    }

    /** Makes all appended batches visible to readers. */
    public void publish() throws IOException {
        writer.finish();
        publishWritten(view.startOffset());
    }

    /** Like {@link #publish} and {@link #advanceStart} to the new end, in one step, so that no reader sees the batches. */
    public void publishAndTrim() throws IOException {
        writer.finish();
        writer.roll();
        publishWritten(writer.end().endOffset());
    }

    private void publishWritten(long startOffset) {
        synchronized (viewLock) {
            view = view.with(writer.takeNewSegments(), writer.end()).from(startOffset);
        }
        appendedBytes = writer.appendedBytes();
    }

    /**
     * Hides the records before an offset from readers. Their files stay until {@link #deleteBefore}. If no record
     * remains, the active segment rolls so that it can be deleted too; segment boundaries still depend only on the
     * applied entries.
     *
     * @param newStartOffset from the log start offset to the published end; all appends must have been published
     */
    public void advanceStart(long newStartOffset) throws IOException {
        LogView before = view;
        if (newStartOffset < before.startOffset()
                || newStartOffset > before.end().endOffset()) {
            throw new IllegalArgumentException("log from " + before.startOffset() + " to "
                    + before.end().endOffset() + " cannot begin at " + newStartOffset);
        }
        if (newStartOffset == before.end().endOffset()) {
            writer.roll();
        }
        publishWritten(newStartOffset);
    }

    /** Rolls the active segment unless it is empty. All appends must have been published. */
    public void roll() throws IOException {
        writer.roll();
        publishWritten(view.startOffset());
    }

    /** Returns the size at which segments roll. */
    public int segmentBytesMax() {
        return writer.segmentBytesMax();
    }

    /** Changes the size at which segments roll, from the next {@link #append} on. Called by the thread that appends. */
    public void resizeSegments(int bytesMax) {
        writer.resize(bytesMax);
    }

    /** Bytes published since the log was opened. */
    public long appendedBytes() {
        return appendedBytes;
    }

    /**
     * Reads whole batches, beginning with the one that holds {@code offset}.
     *
     * @param offset   from the log's start to its published end inclusive; there the result is empty
     * @param maxBytes soft limit, 1 or more; the first batch comes even if larger
     * @throws OffsetOutOfRange if {@code offset} lies outside that range
     * @throws IOException      if the files cannot be read or are corrupt
     */
    public BatchSlice read(long offset, int maxBytes) throws IOException {
        return whileOpen(now ->
                isAtEnd(now, offset, maxBytes) ? new BatchSlice(NOTHING, offset) : reader.read(now, offset, maxBytes));
    }

    /**
     * Locates the batches that {@link #read} would return, for zero-copy transfer. The caller closes the slice. Batches
     * that compaction has emptied are skipped, because some Kafka clients would fetch them in an endless loop.
     *
     * @param offset from the log start offset to the published end inclusive; there the slice is empty
     * @param maxBytes soft limit, 1 or more; the first batch is returned even if larger
     * @throws OffsetOutOfRange if {@code offset} lies outside that range
     * @throws IOException if the files cannot be read or are corrupt
     */
    public LogSlice locate(long offset, int maxBytes) throws IOException {
        return locate(offset, Long.MAX_VALUE, maxBytes, true);
    }

    /** Like {@link #locate(long, int)}, but with a hard limit: the slice is empty if the first batch is larger. */
    public LogSlice locateWithin(long offset, int maxBytes) throws IOException {
        return locate(offset, Long.MAX_VALUE, maxBytes, false);
    }

    /** Like either of the above, without the batches from the offset {@code upTo} on. */
    public LogSlice locate(long offset, long upTo, int maxBytes, boolean atLeastOneBatch) throws IOException {
        return whileOpen(
                now -> isAtEnd(now, offset, maxBytes) || offset >= upTo
                        ? LogSlice.of(new BatchSlice(NOTHING, offset))
                        : reader.locate(now, reader.skipGaps(now, offset, upTo), upTo, maxBytes, atLeastOneBatch),
                LogSlice::close);
    }

    /** Like {@link #read}, but also allows offsets between the first segment's base offset and the log start offset. */
    BatchSlice readFromFirstSegment(long offset, int maxBytes) throws IOException {
        return whileOpen(now -> {
            if (offset < now.segments().get(0).baseOffset()
                    || offset >= now.end().endOffset()) {
                throw new OffsetOutOfRange(offset, now.startOffset(), now.end().endOffset());
            }
            return reader.read(now, offset, maxBytes);
        });
    }

    private static boolean isAtEnd(LogView now, long offset, int maxBytes) {
        if (maxBytes < 1) {
            throw new IllegalArgumentException("maxBytes " + maxBytes + " is below 1");
        }
        if (offset < now.startOffset() || offset > now.end().endOffset()) {
            throw new OffsetOutOfRange(offset, now.startOffset(), now.end().endOffset());
        }
        return offset == now.end().endOffset();
    }

    /**
     * Returns the timestamp of the first record of the batch that holds an offset, or of the log's first batch for an
     * earlier offset. Costs one short read, whatever the size of the batch.
     *
     * @return milliseconds since the epoch, or {@code RecordBatch.NO_TIMESTAMP} if the producer set none; empty at and
     *     after the published end
     * @throws IOException if the files cannot be read or are corrupt
     */
    public OptionalLong batchTimestamp(long offset) throws IOException {
        return whileOpen(now -> {
            long first = Math.max(offset, now.startOffset());
            return first >= now.end().endOffset()
                    ? OptionalLong.empty()
                    : OptionalLong.of(reader.batchTimestamp(now, first));
        });
    }

    /** Finds the published record with the largest timestamp, the first one if several have it. */
    public Optional<LogRecord> latestByTime() throws IOException {
        return whileOpen(reader::latestByTime);
    }

    /** Finds the first published record whose timestamp is the given one or later. */
    public Optional<LogRecord> firstAtOrAfter(long timestampMillis) throws IOException {
        return whileOpen(now -> reader.firstAtOrAfter(now, timestampMillis));
    }

    /** The segments from the one that holds the log's start on; the last one is being written to. */
    public List<SegmentDescription> segments() {
        LogView now = view;
        return describe(now, now.startOffset());
    }

    /** The files of a log, and the compaction that wrote the first of them. */
    public record FileList(CleanedRange cleaned, List<SegmentDescription> segments) {}

    /** Lists the files up to an earlier end, including those before the log's start that have not been deleted. */
    public FileList filesUpTo(LogEnd end) {
        synchronized (replaceLock) {
            return new FileList(cleaned, describe(view.until(end), 0));
        }
    }

    /**
     * Opens the described bytes of a segment, which stay readable until the caller closes the slice.
     *
     * @param compaction the number of the compaction that wrote it, or 0
     * @throws IOException if it has been deleted or replaced
     */
    public LogSlice openFile(SegmentDescription described, long compaction) throws IOException {
        synchronized (replaceLock) {
            LogView now = view;
            Segment segment = now.segments().get(now.segmentOf(described.baseOffset()));
            if (segment.baseOffset() != described.baseOffset()
                    || cleaned.compactionOf(described.baseOffset()) != compaction) {
                throw new SegmentGone(directory.resolve(Segment.nameOf(described.baseOffset())));
            }
            segment.file().retain();
            return LogSlice.in(segment.file(), 0, described.bytes(), described.endOffset());
        }
    }

    private static List<SegmentDescription> describe(LogView now, long fromOffset) {
        List<SegmentDescription> described = new ArrayList<>();
        for (int number = now.segmentOf(fromOffset); number < now.segments().size(); number++) {
            Segment segment = now.segments().get(number);
            described.add(new SegmentDescription(
                    segment.baseOffset(), now.endOffsetOf(number), now.bytesOf(number), segment.maxTimestamp()));
        }
        return described;
    }

    /**
     * Loads the largest timestamp of a segment from its batch headers, if it is unknown.
     *
     * @param baseOffset of any closed segment; a deleted one is ignored
     */
    public void loadMaxTimestamp(long baseOffset) throws IOException {
        whileOpen(now -> {
            int number = now.segmentOf(baseOffset);
            Segment segment = now.segments().get(number);
            boolean known = segment.maxTimestamp().isPresent();
            if (known
                    || segment.baseOffset() != baseOffset
                    || number + 1 == now.segments().size()) {
                return known;
            }
            segment.setMaxTimestamp(reader.maxTimestamp(now, number));
            return true;
        });
    }

    /** Returns when a segment's file was last written, by the wall clock; empty if the file system cannot tell. */
    public OptionalLong lastModifiedMillis(long baseOffset) {
        try {
            Path file = directory.resolve(Segment.nameOf(baseOffset));
            return OptionalLong.of(Files.getLastModifiedTime(file).toMillis());
        } catch (IOException replacedOrDeleted) {
            return OptionalLong.empty();
        }
    }

    /** Syncs the segments at least up to a published end. A failure is final. */
    public void makeDurable(LogEnd upTo) throws IOException {
        requireOpen();
        LogView now = view;
        long newDurableBase = durableBase;
        for (int number = now.segmentOf(durableBase); number < now.segments().size(); number++) {
            Segment segment = now.segments().get(number);
            if (segment.baseOffset() > upTo.activeBase()) {
                break;
            }
            segment.makeDurable(now.bytesOf(number)); // all before the last durable one are full and durable
            newDurableBase = segment.baseOffset();
            if (number + 1 < now.segments().size()) {
                segment.file().endWriting();
            }
        }
        if (newDurableBase > durableBase) {
            DurableFiles.syncDirectory(directory);
            durableBase = newDurableBase;
        }
    }

    /** Makes the index durable up to an end that {@link #makeDurable} has already covered. */
    public void markIndexed(LogEnd upTo) throws IOException {
        index.mark(upTo.endOffset());
    }

    /**
     * Adds the log's index entries again if the index has lost them; until then reads scan from an earlier position. It
     * must not run concurrently with {@link #deleteBefore}, but may with the other methods.
     *
     * @param publishedEnd returns an end that includes everything appended before it was called
     * @param shouldContinue called before each segment; false leaves the rest for another call
     */
    public void refillIndex(Supplier<LogEnd> publishedEnd, BooleanSupplier shouldContinue) throws IOException {
        index.refill(() -> {
            LogEnd end = publishedEnd.get();
            return IndexBuilder.addAll(view.until(end), index, shouldContinue);
        });
    }

    /**
     * Deletes the files of the segments that end at or before an offset. Reads in progress continue.
     *
     * @param offset at or before a log start offset that is durable, so that {@link #open} receives it even after a
     *     power loss: without these files the log cannot be opened with an earlier start
     */
    public void deleteBefore(long offset) throws IOException {
        List<Segment> deleted;
        LogView kept;
        synchronized (viewLock) {
            int count = view.segmentsBefore(Math.min(offset, view.startOffset()));
            deleted = view.segments().subList(0, count);
            kept = view.withoutFirst(count);
            view = kept;
        }
        if (!deleted.isEmpty()) {
            for (Segment segment : deleted) {
                segment.close();
                segment.delete();
            }
            DurableFiles.syncDirectory(directory);
            index.dropBefore(kept.segments().get(0).baseOffset());
        }
    }

    /**
     * Replaces the segments before the end of a compaction with its files. Reads in progress continue, and new reads of
     * that range wait. It must not run concurrently with {@link #deleteBefore}. A failure is final.
     *
     * @param part must be durable, so that {@link #open} receives it even after a power loss
     */
    public void replace(CleanedRange part) throws IOException {
        synchronized (replaceLock) {
            int count = view.segmentsBefore(part.upTo());
            view.segments().subList(0, count).forEach(Segment::close);
            cleaned = part;
            CleanedFiles.swapIn(directory, part);
            List<Segment> written = new ArrayList<>();
            for (long base : part.fileBytes().keySet()) {
                written.add(Segment.openCleaned(directory, base, files));
            }
            synchronized (viewLock) {
                view = view.withoutFirst(count).withFirst(written);
            }
        }
        index.dropBefore(part.upTo());
    }

    /** Returns the result of the last compaction. If two calls return the same, no file was replaced between them. */
    public CleanedRange cleaned() {
        synchronized (replaceLock) {
            return cleaned;
        }
    }

    /**
     * Extends the key index. The log cannot close meanwhile, so no row is added after the index has passed to another
     * log.
     */
    synchronized void extendKeys(long from, long upTo, Map<KeyFingerprint, Long> newest) throws IOException {
        requireOpen();
        index.keys().orElseThrow().extend(from, upTo, newest);
    }

    /** Clears the key index, under the same lock as {@link #extendKeys}. */
    synchronized void clearKeys() throws IOException {
        requireOpen();
        index.keys().orElseThrow().clear();
    }

    KeyIndex.Found findKey(KeyFingerprint key) throws IOException {
        return whileOpen(now -> index.keys().orElseThrow().find(key));
    }

    private interface Access<T> {
        T to(LogView now) throws IOException;
    }

    private <T> T whileOpen(Access<T> access) throws IOException {
        return whileOpen(access, result -> {});
    }

    /** @param discard releases a result that is not returned */
    private <T> T whileOpen(Access<T> access, Consumer<T> discard) throws IOException {
        while (true) { // repeats only if a segment was deleted or replaced after the view was read
            LogView now = view;
            try {
                requireOpen();
                T result = access.to(now);
                if (closed) { // the index may already belong to another log and have given a wrong position
                    discard.accept(result);
                    requireOpen();
                }
                return result;
            } catch (SegmentGone gone) {
                requireOpen();
                synchronized (replaceLock) {
                    if (view.segments().get(0).equals(now.segments().get(0))) {
                        throw gone; // no newer view could help
                    }
                }
            }
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the log in " + directory + " is closed");
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        view.segments().forEach(Segment::close);
        writer.takeNewSegments().forEach(Segment::close);
    }
}
