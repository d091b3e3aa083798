package io.flotilla.raftlog.segment;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the result of a compaction beside the segments, as {@code <segment's name>.cleaned-<number>}. The files become
 * valid when a checkpoint names them; {@link #swapIn} then moves them into place, and does so again after a crash.
 *
 * <p>Threading: confined to one thread.
 */
public final class CleanedFiles implements Closeable {
    private static final String SUFFIX = ".cleaned-";

    private final Path directory;
    private final long number;
    private final int segmentBytesMax;
    private final long spaceBytesMax;
    private final NavigableMap<Long, Integer> fileBytes = new TreeMap<>();
    private @Nullable DiskFile file;
    private long base;
    private long end;
    private long totalBytes;
    private int bytes;

    /** @param spaceBytesMax the maximum size of all files together */
    public CleanedFiles(Path directory, long number, int segmentBytesMax, long spaceBytesMax) {
        this.spaceBytesMax = spaceBytesMax;
        this.directory = directory;
        this.number = number;
        this.segmentBytesMax = segmentBytesMax;
    }

    /** Appends a batch, to a new file if the last one would grow too large. */
    public void add(RecordBatch batch) throws IOException {
        totalBytes += batch.sizeInBytes();
        if (totalBytes > spaceBytesMax) {
            throw new IOException("compaction needs more than the " + spaceBytesMax + " bytes that the disk of "
                    + directory + " can spare; free some space there, or trim the partition to its end");
        }
        DiskFile target = file;
        if (target == null || bytes + (long) batch.sizeInBytes() > segmentBytesMax) {
            endFile();
            base = batch.baseOffset();
            bytes = 0;
            target = DiskFile.open(directory.resolve(Segment.nameOf(base) + SUFFIX + number), CREATE_NEW, WRITE);
            file = target;
        }
        target.write(batch.buffer(), bytes);
        bytes += batch.sizeInBytes();
        end = batch.lastOffset() + 1;
    }

    private void endFile() throws IOException {
        if (file != null) {
            file.force();
            fileBytes.put(base, bytes);
            close();
        }
    }

    /** Makes all files durable. */
    public CleanedRange finish() throws IOException {
        endFile();
        DurableFiles.syncDirectory(directory);
        return new CleanedRange(number, end, fileBytes);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }

    /** Returns the files that {@link #swapIn} would leave as the segments, by base offset, without changing any. */
    public static NavigableMap<Long, Path> segmentsIn(Path directory, CleanedRange part) throws IOException {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        try (Stream<Path> listed = Files.list(directory)) {
            listed.forEach(path -> Segment.baseOffsetOf(path).ifPresent(base -> segments.put(base, path)));
        }
        segments.headMap(part.upTo()).keySet().retainAll(part.fileBytes().keySet());
        for (long base : part.fileBytes().keySet()) {
            Path written = directory.resolve(Segment.nameOf(base) + SUFFIX + part.number());
            if (Files.exists(written)) {
                segments.put(base, written);
            }
        }
        return segments;
    }

    /** Deletes compaction output that has not been swapped in. */
    public static void discard(Path directory) throws IOException {
        swapIn(directory, CleanedRange.NONE);
    }

    /**
     * Replaces the segments before the end of a compaction with its files, and deletes the files of other compactions.
     */
    static void swapIn(Path directory, CleanedRange part) throws IOException {
        List<Path> all;
        try (Stream<Path> listed = Files.list(directory)) {
            all = listed.sorted().toList();
        }
        boolean changed = false;
        for (Path path : all) {
            String name = String.valueOf(path.getFileName());
            long base = Segment.baseOffsetOf(path).orElse(Long.MAX_VALUE);
            if (name.endsWith(SUFFIX + part.number())) {
                Files.move(
                        path,
                        directory.resolve(name.substring(0, name.indexOf(SUFFIX))),
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
                changed = true;
            } else if (name.contains(SUFFIX)
                    || (base < part.upTo() && !part.fileBytes().containsKey(base))) {
                Files.delete(path);
                changed = true;
            }
        }
        if (changed) {
            DurableFiles.syncDirectory(directory);
        }
    }
}
