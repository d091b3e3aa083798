package io.flotilla.raftlog.catchup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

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
     * Makes the whole segment durable in the staging directory and verifies every batch.
     *
     * @return the offset after its last record
     * @throws IOException if the source fails, or if its bytes do not match its manifest
     */
    long run(SegmentStep step) throws IOException {
        Path file = staged.incoming(step.baseOffset());
        boolean begun = Files.exists(file) || step.reusedBytes() > 0;
        download(step, file);
        try {
            return check(step, file);
        } catch (IOException otherContent) {
            if (!begun) {
                throw otherContent;
            }
            // The local prefix, or what a power loss left of an earlier fetch, differs from the source's bytes.
            Files.delete(file);
            download(step.asFullFetch(), file);
            return check(step, file);
        }
    }

    private void download(SegmentStep step, Path file) throws IOException {
        try (DiskFile target = DiskFile.open(file, CREATE, READ, WRITE)) {
            if (target.size() > step.bytes()) {
                target.truncate(step.bytes());
            }
            if (target.size() < step.reusedBytes()) {
                reuse(step, target);
            }
            for (int at = (int) target.size(); at < step.bytes(); ) {
                int length = Math.min(chunkBytes, step.bytes() - at);
                meter.before(length);
                ByteBuffer chunk = offer.read(step.baseOffset(), at, length);
                int count = chunk.remaining();
                if (count < 1 || count > length) {
                    throw new IOException(
                            offer.origin() + " answered with " + count + " bytes where " + length + " were asked for");
                }
                target.write(chunk, at);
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
        Path own = staged.directory().resolve(SegmentVerifier.nameOf(step.baseOffset()));
        try (DiskFile source = DiskFile.open(own, READ)) {
            ByteBuffer buffer = ByteBuffer.allocate(chunkBytes);
            for (long at = target.size(); at < step.reusedBytes(); ) {
                buffer.clear().limit((int) Math.min(chunkBytes, step.reusedBytes() - at));
                source.readUpTo(buffer, at);
                int count = buffer.flip().remaining();
                if (count == 0) {
                    return; // it was truncated meanwhile; the rest is fetched
                }
                target.write(buffer, at);
                at += count;
            }
        }
    }

    private long check(SegmentStep step, Path file) throws IOException {
        SegmentVerifier.Checked checked = SegmentVerifier.check(file, step.baseOffset(), step.bytes());
        if (checked.crc() != step.crc()) {
            throw new IOException("segment " + file + " has CRC-32C " + Integer.toHexString(checked.crc())
                    + ", the manifest of " + offer.origin() + " says " + Integer.toHexString(step.crc()));
        }
        return checked.endOffset();
    }
}
