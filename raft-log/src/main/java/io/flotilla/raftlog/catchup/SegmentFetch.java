package io.flotilla.raftlog.catchup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.catchup.plan.SegmentStep;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Assembles one segment in the staging directory from the bytes already staged, the local replica's bytes and the
 * remote source.
 */
final class SegmentFetch {
    /** Called before each chunk is requested and after it arrives. It may block, or throw to end the fetch. */
    interface Meter {
        /** Called once before the first chunk, with the disk space that the attempt needs. */
        default void admit(ReplicaManifest manifest, long bytes) throws IOException {}

        /** Reports bytes that were copied from a local segment. */
        default void copied(int bytes) {}

        void before(int bytes) throws IOException;

        void received(int bytes);
    }

    private final StagedReplica staged;
    private final ReplicaSource.Offer offer;
    private final int chunkBytes;
    private final Meter meter;

    SegmentFetch(StagedReplica staged, ReplicaSource.Offer offer, int chunkBytes, Meter meter) {
        this.staged = staged;
        this.offer = offer;
        this.chunkBytes = chunkBytes;
        this.meter = meter;
    }

    /**
     * Makes the segment, without a known prefix, durable in the staging directory and verifies every batch.
     *
     * @return the offset after its last record
     * @throws IOException if the source fails, or if its bytes do not match its manifest
     */
    long run(SegmentStep step) throws IOException {
        KnownPrefix known = offer.manifest().known();
        Path file = staged.incoming(step.baseOffset(), known);
        int from = known.endIn(step.baseOffset()); // the staged file starts at this byte of the segment
        long firstOffset = from > 0 ? known.endOffset() : step.baseOffset();
        boolean begun = Files.exists(file) || step.reusedBytes() > from;
        download(step, from, file);
        try {
            return check(step, from, firstOffset, file);
        } catch (IOException otherContent) {
            if (!begun) {
                throw otherContent;
            }
            // The local prefix, or what a power loss left of an earlier fetch, differs from the source's bytes.
            Files.delete(file);
            download(step.asFullFetch(), from, file);
            return check(step, from, firstOffset, file);
        }
    }

    private void download(SegmentStep step, int from, Path file) throws IOException {
        try (DiskFile target = DiskFile.open(file, CREATE, READ, WRITE)) {
            if (from + target.size() > step.bytes()) {
                target.truncate((long) step.bytes() - from);
            }
            if (from + target.size() < step.reusedBytes()) {
                reuse(step, target);
            }
            for (int at = from + (int) target.size(); at < step.bytes(); ) {
                int length = Math.min(chunkBytes, step.bytes() - at);
                meter.before(length);
                ByteBuffer chunk = offer.read(step.baseOffset(), at, length);
                int count = chunk.remaining();
                if (count < 1 || count > length) {
                    throw new IOException(
                            offer.origin() + " returned " + count + " bytes, but " + length + " were requested");
                }
                target.write(chunk, (long) at - from);
                at += count;
                meter.received(count);
            }
            makeDurable(target, file);
        }
    }

    /**
     * Deletes the file if the sync fails: lost bytes can still be read, so the next attempt would treat them as
     * fetched.
     */
    private static void makeDurable(DiskFile target, Path file) throws IOException {
        try {
            target.force();
        } catch (IOException lost) {
            Files.delete(file);
            throw lost;
        }
    }

    private void reuse(SegmentStep step, DiskFile target) throws IOException {
        try (DiskFile source = DiskFile.open(staged.local(step.baseOffset()), READ)) {
            ByteBuffer buffer = ByteBuffer.allocate(chunkBytes);
            for (long at = target.size(); at < step.reusedBytes(); ) {
                buffer.clear().limit((int) Math.min(chunkBytes, step.reusedBytes() - at));
                source.readUpTo(buffer, at);
                int count = buffer.flip().remaining();
                if (count == 0) {
                    return; // it was truncated meanwhile; the rest is fetched
                }
                target.write(buffer, at);
                meter.copied(count);
                at += count;
            }
        }
    }

    private long check(SegmentStep step, int from, long firstOffset, Path file) throws IOException {
        SegmentVerifier.Checked checked = SegmentVerifier.check(file, firstOffset, step.bytes() - from);
        if (checked.crc() != step.crc()) {
            throw new IOException("segment " + file + " has CRC-32C " + Integer.toHexString(checked.crc())
                    + ", the manifest of " + offer.origin() + " says " + Integer.toHexString(step.crc()));
        }
        return checked.endOffset();
    }
}
