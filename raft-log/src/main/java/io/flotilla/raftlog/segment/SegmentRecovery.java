package io.flotilla.raftlog.segment;

import io.flotilla.raftlog.index.IndexEntry;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a log's files and its index to the last point that is known to be durable. Everything after that point is
 * truncated, since Raft applies it again; only sideloaded batches stay. The part before it is checked by reading the end of each segment: a missing
 * or short file must stop the replica before a consumer reaches it. Segments entirely before the log start offset are
 * deleted, which completes their interrupted deletion.
 */
final class SegmentRecovery {
    private static final Logger log = LoggerFactory.getLogger(SegmentRecovery.class);

    private static final long UNKNOWN = -1;

    private final Path directory;
    private final long startOffset;
    private final LogEnd end;
    private final CleanedRange cleaned;
    private final Map<Long, Integer> sideloaded;
    private final LogIndex index;
    private final SegmentFileCache files;
    private final List<Segment> segments = new ArrayList<>();
    private final Set<Long> sideloadedBases = new HashSet<>();

    private SegmentRecovery(
            Path directory,
            long startOffset,
            LogEnd end,
            CleanedRange cleaned,
            List<Extent> kept,
            LogIndex index,
            SegmentFileCache files) {
        this.directory = directory;
        this.startOffset = startOffset;
        this.end = end;
        this.cleaned = cleaned;
        this.sideloaded = kept.stream().collect(Collectors.toMap(Extent::segmentBase, Extent::end, Math::max));
        this.index = index;
        this.files = files;
    }

    /**
     * @param segments the caller then owns them
     * @param lastEntryAt the position of the last index entry
     * @param sideloadedBases the later segments whose files were kept
     */
    record Recovered(List<Segment> segments, int lastEntryAt, Set<Long> sideloadedBases) {}

    static Recovered recover(
            Path directory,
            long startOffset,
            LogEnd end,
            CleanedRange cleaned,
            List<Extent> kept,
            LogIndex index,
            SegmentFileCache files)
            throws IOException {
        SegmentRecovery recovery = new SegmentRecovery(directory, startOffset, end, cleaned, kept, index, files);
        try {
            CleanedFiles.swapIn(directory, cleaned);
            recovery.openSegments();
            recovery.checkCleaned();
            recovery.restoreIndex();
            return new Recovered(
                    recovery.segments, recovery.lastEntryOf(recovery.segments.size() - 1), recovery.sideloadedBases);
        } catch (Throwable failure) {
            for (Segment segment : recovery.segments) {
                segment.close();
            }
            throw failure;
        }
    }

    private void openSegments() throws IOException {
        List<Long> bases = baseOffsets();
        for (int i = 0; i < bases.size(); i++) {
            long base = bases.get(i);
            if (base > end.activeBase() && sideloaded.containsKey(base)) {
                try (Segment later = Segment.adopt(directory, base, files)) {
                    later.truncateTo(0, sideloaded.getOrDefault(base, 0));
                }
                sideloadedBases.add(base);
            } else if (base > end.activeBase()
                    || endsBeforeStart(base, i + 1 < bases.size() ? bases.get(i + 1) : UNKNOWN)) {
                Files.delete(directory.resolve(Segment.nameOf(base)));
            } else {
                segments.add(
                        base < cleaned.upTo()
                                ? Segment.openCleaned(directory, base, files)
                                : Segment.open(directory, base, files));
            }
        }
        if (segments.isEmpty() || segments.getLast().baseOffset() != end.activeBase()) {
            if (end.activeBytes() > 0) {
                throw missing(end.activeBase());
            }
            segments.add(Segment.create(directory, end.activeBase(), files));
        }
        if (segments.get(0).baseOffset() > startOffset) {
            throw missing(startOffset);
        }
        Segment active = segments.getLast();
        active.file().beginWriting();
        active.truncateTo(end.activeBytes(), sideloaded.getOrDefault(end.activeBase(), 0));
        DurableFiles.syncDirectory(directory);
    }

    private void checkCleaned() throws CorruptLog {
        for (int number = 0; segments.get(number).isCleaned(); number++) {
            Segment segment = segments.get(number);
            if (!cleaned.has(segment.baseOffset(), endOffsetOf(number), segment.writtenBytes())) {
                throw segment.corrupt("compaction " + cleaned.number() + " did not leave it with "
                        + segment.writtenBytes() + " bytes and the next one at offset " + endOffsetOf(number));
            }
        }
    }

    /** Whether a segment ends at the log's start or before; {@code nextBase} is UNKNOWN for the last file there is. */
    private boolean endsBeforeStart(long base, long nextBase) {
        long endOffset = nextBase == UNKNOWN || nextBase > end.activeBase() ? end.activeBase() : nextBase;
        return base < end.activeBase() && endOffset <= startOffset;
    }

    private CorruptLog missing(long offset) {
        return new CorruptLog("segment with offset " + offset + " is missing in " + directory + ", whose log begins at "
                + startOffset + " and ends at " + end.endOffset());
    }

    private List<Long> baseOffsets() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Segment::baseOffsetOf)
                    .flatMapToLong(OptionalLong::stream)
                    .sorted()
                    .boxed()
                    .toList();
        }
    }

    private void restoreIndex() throws IOException {
        OptionalLong marked = index.marked();
        if (marked.isEmpty() || marked.getAsLong() < end.endOffset()) {
            rebuildIndex();
            return;
        }
        index.truncateTo(end.endOffset(), end.maxTimestamp());
        index.dropBefore(segments.get(0).baseOffset());
        for (int number = 0; number < segments.size(); number++) {
            if (!segments.get(number).isCleaned()) {
                walk(number, lastEntryOf(number), null);
                restoreMaxTimestamp(number);
            }
        }
    }

    /**
     * The index gives a segment's largest timestamp if it exceeds all earlier ones; otherwise it is loaded on demand.
     */
    private void restoreMaxTimestamp(int number) throws IOException {
        long before = maxTimestampBefore(segments.get(number).baseOffset());
        boolean last = number + 1 == segments.size();
        long after = last
                ? end.maxTimestamp()
                : maxTimestampBefore(segments.get(number + 1).baseOffset());
        if (before < after) {
            segments.get(number).setMaxTimestamp(after);
        } else if (segments.get(number).writtenBytes() == 0) {
            segments.get(number).setMaxTimestamp(IndexEntry.NONE_BEFORE);
        }
    }

    private long maxTimestampBefore(long baseOffset) throws IOException {
        return index.atOrBefore(baseOffset)
                .filter(entry -> entry.offset() == baseOffset)
                .map(IndexEntry::maxTimestampBefore)
                .orElse(end.maxTimestamp());
    }

    private void rebuildIndex() throws IOException {
        index.clear();
        IndexBuilder entries = new IndexBuilder(index);
        for (int number = 0; number < segments.size(); number++) {
            segments.get(number).setMaxTimestamp(IndexEntry.NONE_BEFORE);
            walk(number, 0, entries);
        }
        entries.write();
        index.mark(end.endOffset());
        if (end.endOffset() > 0) {
            log.info(
                    "rebuilt index directory={} segments={} endOffset={}", directory, segments.size(), end.endOffset());
        }
    }

    private long endOffsetOf(int number) {
        return number + 1 < segments.size() ? segments.get(number + 1).baseOffset() : end.endOffset();
    }

    /** Returns the position of a segment's last index entry, or 0 if it has none. */
    private int lastEntryOf(int number) throws IOException {
        long endOffset = endOffsetOf(number);
        return endOffset == 0
                ? 0
                : index.atOrBefore(endOffset - 1)
                        .filter(entry ->
                                entry.segmentBase() == segments.get(number).baseOffset())
                        .map(IndexEntry::position)
                        .orElse(0);
    }

    /** Scans a segment's batches from a position, and verifies that they end where the segment does. */
    private void walk(int number, int from, @Nullable IndexBuilder entries) throws IOException {
        SegmentFile file = segments.get(number).file();
        file.retain();
        try {
            walkOpen(number, from, entries);
        } finally {
            file.release();
        }
    }

    private void walkOpen(int number, int from, @Nullable IndexBuilder entries) throws IOException {
        Segment segment = segments.get(number);
        if (from > segment.writtenBytes()) {
            throw segment.corrupt("it has " + segment.writtenBytes() + " bytes, its index knows a batch at " + from);
        }
        BatchCursor batches = new BatchCursor(segment, from, segment.writtenBytes());
        long expected = from == 0 ? segment.baseOffset() : UNKNOWN;
        for (StoredBatch batch = batches.next(); batch != null; batch = batches.next()) {
            if (expected != UNKNOWN && batch.baseOffset() != expected) {
                throw segment.corrupt("batch at byte " + batch.position() + " begins with offset " + batch.baseOffset()
                        + ", expected " + expected);
            }
            expected = batch.nextOffset();
            if (entries != null) {
                entries.add(segment, batch);
                segment.include(batch.maxTimestamp());
            }
        }
        if (expected != endOffsetOf(number)) {
            throw segment.corrupt("it ends with offset " + expected + ", expected " + endOffsetOf(number));
        }
    }
}
