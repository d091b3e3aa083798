package io.flotilla.raftlog.segment;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.io.DirectIo;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches into a segment's file beyond the log's end, exactly as {@link SegmentedLog#append} would. Readers of the
 * log do not see them before {@link SegmentedLog#appendWritten}.
 *
 * <p>Threading: one thread at a time, concurrently with the log's own threads; any thread may {@link #read}.
 */
public final class ExtentWriter {
    private final Path directory;
    private final ByteBuffer header = ByteBuffer.allocate(StoredBatch.AFTER_LEADER_EPOCH);
    private @Nullable DiskFile unsynced;
    private long unsyncedBase;
    private volatile boolean caching;
    private @Nullable Boolean fitsBlocks;

    /** The segment whose name is known to be durable. */
    private long namedBase = -1;

    public ExtentWriter(Path directory) {
        this.directory = directory;
    }

    /** Sets whether the batches of later writes are likely to be read soon, and so belong in the page cache. */
    public void setCaching(boolean caches) {
        caching = caches;
    }

    /**
     * Writes batches into an existing segment, and verifies their CRCs on the way. {@link #sync} must follow, also after a
     * failure.
     */
    public Extent write(long segmentBase, int position, long baseOffset, int leaderEpoch, List<RecordBatch> batches)
            throws IOException {
        DiskFile file = fileOf(segmentBase);
        try (ExtentOutput output = new ExtentOutput(file, openDirect(pathOf(segmentBase)), position)) {
            long offset = baseOffset;
            for (RecordBatch batch : batches) {
                ByteBuffer bytes = batch.buffer();
                output.put(StoredBatch.placedHeader(header, bytes, offset, leaderEpoch));
                output.put(bytes.limit(StoredBatch.ATTRIBUTES_AT).position(StoredBatch.AFTER_LEADER_EPOCH));
                if (output.put(batch.buffer().position(StoredBatch.ATTRIBUTES_AT)) != batch.crc()) {
                    throw new IOException("the batch for offset " + offset + " of " + directory
                            + " does not match its CRC-32C; check the memory of this broker and of the leader");
                }
                offset += batch.lastOffsetDelta() + 1L;
            }
            output.flush();
            return new Extent(segmentBase, position, output.position() - position, baseOffset, offset, output.crc());
        }
    }

    private Optional<DiskFile> openDirect(Path path) {
        if (caching) {
            return Optional.empty();
        }
        if (fitsBlocks == null) {
            fitsBlocks = DirectIo.fitsBlocksOf(path);
        }
        return fitsBlocks ? DirectIo.open(path) : Optional.empty();
    }

    private DiskFile fileOf(long segmentBase) throws IOException {
        if (unsyncedBase != segmentBase) {
            sync();
        }
        DiskFile file = unsynced;
        if (file == null) {
            file = DiskFile.open(pathOf(segmentBase), WRITE);
            unsynced = file;
            unsyncedBase = segmentBase;
        }
        return file;
    }

    private Path pathOf(long segmentBase) {
        return directory.resolve(Segment.nameOf(segmentBase));
    }

    /** Makes all written batches durable. */
    public void sync() throws IOException {
        DiskFile written = unsynced;
        if (written == null) {
            return;
        }
        unsynced = null;
        try (written) {
            force(written);
        }
        if (namedBase != unsyncedBase) {
            DurableFiles.syncDirectory(directory);
            namedBase = unsyncedBase;
        }
    }

    private static void force(DiskFile written) throws IOException {
        written.forceContent();
    }

    /** Forgets what it knows of the files, which may be replaced. */
    public void reset() {
        namedBase = -1;
    }

    /** @throws CorruptLog if the bytes are not the ones that were written */
    public ByteBuffer read(Extent extent) throws IOException {
        Path path = pathOf(extent.segmentBase());
        ByteBuffer bytes = ByteBuffer.allocate(extent.bytes());
        try (DiskFile file = DiskFile.open(path, READ)) {
            file.read(bytes, extent.position());
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.flip().duplicate());
        if ((int) crc.getValue() != extent.crc()) {
            throw new CorruptLog("segment " + path + " does not have the " + extent.bytes()
                    + " bytes that were written at byte " + extent.position());
        }
        return bytes;
    }

    /** Cuts a segment's file at a position beyond the log's end. */
    public void truncate(long segmentBase, int position) throws IOException {
        try (DiskFile file = DiskFile.open(pathOf(segmentBase), WRITE)) {
            file.truncate(position);
            file.force();
        }
    }
}
