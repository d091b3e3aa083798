package io.flotilla.raftlog.partition.export;

import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the intact batches in a range of offsets from segment files, and reports what it has to skip. */
final class SegmentScan {
    /** The base offset and the length, which counts the bytes after it. */
    private static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES;
    /** Limits what a damaged length can allocate. A compaction can make a batch larger than a producer may. */
    private static final int BATCH_BYTES_MAX = 128 << 20;

    private final Consumer<RecordBatch> batches;
    private final Consumer<String> problems;
    private final long upTo;
    private long next;

    /** @param upTo {@link Long#MAX_VALUE} for all that the files have */
    SegmentScan(long from, long upTo, Consumer<RecordBatch> batches, Consumer<String> problems) {
        this.next = from;
        this.upTo = upTo;
        this.batches = batches;
        this.problems = problems;
    }

    /** Returns the offset after the last batch. */
    long run(NavigableMap<Long, Path> segments) {
        long first = Objects.requireNonNullElse(segments.floorKey(next), next);
        segments.subMap(first, upTo).forEach((base, path) -> {
            try (DiskFile file = DiskFile.open(path, StandardOpenOption.READ)) {
                scan(file, base);
            } catch (IOException failure) {
                problems.accept("cannot read all of " + path + ": " + failure);
            }
        });
        if (upTo < Long.MAX_VALUE) {
            reportGapBefore(upTo);
        }
        return next;
    }

    private void scan(DiskFile file, long base) throws IOException {
        long expected = base;
        boolean followsDamage = false;
        long size = file.size();
        for (long position = 0; position < size && next < upTo; ) {
            ByteBuffer bytes = batchAt(file, position, size);
            position += bytes.remaining();
            Optional<RecordBatch> intact = verified(bytes);
            long offset = bytes.getLong(0); // the CRC does not cover it
            followsDamage =
                    intact.isEmpty() || offset >= upTo || (followsDamage ? offset < expected : offset != expected);
            if (!followsDamage) {
                expected = intact.orElseThrow().lastOffset() + 1;
                accept(intact.orElseThrow());
            }
        }
    }

    private static ByteBuffer batchAt(DiskFile file, long position, long size) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
        file.read(prefix, position);
        int length = PREFIX_BYTES + prefix.getInt(Long.BYTES);
        if (length < RecordBatch.HEADER_BYTES || length > Math.min(BATCH_BYTES_MAX, size - position)) {
            throw new IOException("no whole batch begins at byte " + position);
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        file.read(bytes, position);
        return bytes.flip();
    }

    private static Optional<RecordBatch> verified(ByteBuffer bytes) {
        try {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            batch.checkCrc();
            return Optional.of(batch);
        } catch (LogException damaged) { // reported as a gap
            return Optional.empty();
        }
    }

    private void accept(RecordBatch batch) {
        if (batch.lastOffset() >= next) {
            reportGapBefore(batch.baseOffset());
            batches.accept(batch);
            next = batch.lastOffset() + 1;
        }
    }

    private void reportGapBefore(long offset) {
        if (offset > next) {
            problems.accept("offsets " + next + " to " + (offset - 1) + " are damaged or missing");
        }
    }
}
