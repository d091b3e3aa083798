package io.flotilla.raftlog.segment;

import io.flotilla.raftlog.index.IndexEntry;
import io.flotilla.raftlog.index.LogIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One file of a partition's log. It holds batches back to back from {@code baseOffset} on, and is named after that
 * offset.
 *
 * <p>Threading: the appending thread counts the bytes and publishes them in a {@link LogView}; the flushing thread
 * tracks what is durable; any thread may read the timestamps.
 */
final class Segment implements AutoCloseable {
    /** Later than every timestamp, so that including another one changes nothing. */
    private static final long TIME_NOT_KNOWN = Long.MAX_VALUE;

    private static final int NAME_DIGITS = 20;
    private static final Pattern NAME = Pattern.compile("(\\d{" + NAME_DIGITS + "})\\.log");

    private final long baseOffset;
    private final Path path;
    private final SegmentFile file;
    private int writtenBytes;
    private int durableBytes;
    private Optional<SparseOffsetIndex> sparseIndex = Optional.empty();
    private volatile long maxTimestamp;
    private volatile TimestampSearchHint searched = TimestampSearchHint.NONE;

    private Segment(long baseOffset, Path path, SegmentFile file, int bytes, long maxTimestamp) {
        this.baseOffset = baseOffset;
        this.path = path;
        this.file = file;
        this.writtenBytes = bytes;
        this.durableBytes = bytes;
        this.maxTimestamp = maxTimestamp;
    }

    static String nameOf(long baseOffset) {
        String digits = Long.toString(baseOffset); // String.format is too slow to call for each write
        return "0".repeat(NAME_DIGITS - digits.length()) + digits + ".log";
    }

    /** The base offset in a segment's file name; empty for other files. */
    static OptionalLong baseOffsetOf(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() ? OptionalLong.of(Long.parseLong(name.group(1))) : OptionalLong.empty();
    }

    /** Creates an empty file, replacing any of the same name. It is durable after its directory is synced. */
    static Segment create(Path directory, long baseOffset, SegmentFileCache files) throws IOException {
        Path path = directory.resolve(nameOf(baseOffset));
        Files.deleteIfExists(path);
        Files.createFile(path);
        return adopt(directory, baseOffset, files);
    }

    /** Starts a segment in a file that already has sideloaded batches. */
    static Segment adopt(Path directory, long baseOffset, SegmentFileCache files) {
        Path path = directory.resolve(nameOf(baseOffset));
        SegmentFile file = SegmentFile.of(path, files);
        file.beginWriting();
        return new Segment(baseOffset, path, file, 0, IndexEntry.NONE_BEFORE);
    }

    /** Opens an existing segment whose content is durable. */
    static Segment open(Path directory, long baseOffset, SegmentFileCache files) throws IOException {
        Path path = directory.resolve(nameOf(baseOffset));
        long size = Files.size(path);
        if (size > Integer.MAX_VALUE) {
            throw new CorruptLog(path + " has " + size + " bytes, more than a segment can hold");
        }
        return new Segment(baseOffset, path, SegmentFile.of(path, files), (int) size, TIME_NOT_KNOWN);
    }

    /** Opens a segment that compaction wrote. */
    static Segment openCleaned(Path directory, long baseOffset, SegmentFileCache files) throws IOException {
        Segment segment = open(directory, baseOffset, files);
        segment.sparseIndex = Optional.of(new SparseOffsetIndex());
        return segment;
    }

    /** Returns whether compaction wrote it, in which case the stored index has no entries for it. */
    boolean isCleaned() {
        return sparseIndex.isPresent();
    }

    /** Returns the position of a batch at or shortly before the offset. The caller must have retained the file. */
    int positionNear(long offset, LogIndex index) throws IOException {
        return sparseIndex.isPresent()
                ? sparseIndex.get().atOrBefore(this, offset)
                : index.atOrBefore(offset)
                        .filter(entry -> entry.segmentBase() == baseOffset)
                        .map(IndexEntry::position)
                        .orElse(0);
    }

    long baseOffset() {
        return baseOffset;
    }

    /** Returns the file, which must be retained before it is read. */
    SegmentFile file() {
        return file;
    }

    int writtenBytes() {
        return writtenBytes;
    }

    /** Largest timestamp of its records; empty while that is not known. */
    OptionalLong maxTimestamp() {
        long known = maxTimestamp;
        return known == TIME_NOT_KNOWN ? OptionalLong.empty() : OptionalLong.of(known);
    }

    void setMaxTimestamp(long timestamp) {
        maxTimestamp = timestamp;
    }

    /** Includes a record's timestamp in the maximum, which stays unknown if it was. Called by the appending thread. */
    void include(long timestamp) {
        if (timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
        }
    }

    TimestampSearchHint searched() {
        return searched;
    }

    void searched(TimestampSearchHint finding) {
        searched = finding;
    }

    void append(ByteBuffer bytes) throws IOException {
        int count = bytes.remaining();
        file.write(bytes, writtenBytes);
        writtenBytes += count;
    }

    /** Counts bytes at the end that are already in the file. */
    void appendWritten(int count) {
        writtenBytes += count;
    }

    /**
     * Ends the segment at {@code size}, and syncs it if its file shrinks.
     *
     * @param keptBytes the file keeps this many bytes if that is more, because they hold sideloaded batches
     */
    void truncateTo(int size, int keptBytes) throws IOException {
        if (writtenBytes < size) {
            throw corrupt("it has " + writtenBytes + " bytes, fewer than the " + size + " of its checkpoint");
        }
        file.shrinkTo(Math.max(size, keptBytes));
        writtenBytes = size;
        durableBytes = size;
    }

    /** Removes whatever follows the last batch, because the size of a closed segment is that of its file. */
    void seal() throws IOException {
        file.shrinkTo(writtenBytes);
    }

    /** Makes the first {@code size} bytes durable. */
    void makeDurable(int size) throws IOException {
        if (durableBytes < size) {
            file.force();
            durableBytes = size;
        }
    }

    /**
     * Deletes the file of a closed segment; current readers can still read it. Durable after the directory is synced.
     */
    void delete() throws IOException {
        Files.delete(path);
    }

    StoredBatch batchAt(ByteBuffer buffer, int index, int position) throws IOException {
        try {
            return StoredBatch.at(buffer, index, position);
        } catch (IOException noBatch) {
            throw new CorruptLog("segment " + path + " is corrupt: " + noBatch.getMessage(), noBatch);
        }
    }

    /** Returns the batch found at a position, which has to hold an offset. */
    StoredBatch requireHolds(@Nullable StoredBatch batch, long offset, int position) throws CorruptLog {
        if (batch == null || batch.baseOffset() > offset || batch.lastOffset() < offset) {
            throw corrupt("no batch with offset " + offset + " at byte " + position);
        }
        return batch;
    }

    CorruptLog corrupt(String finding) {
        return new CorruptLog("segment " + path + " is corrupt: " + finding);
    }

    /** Prevents new reads of the segment. */
    @Override
    public void close() {
        file.end();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
