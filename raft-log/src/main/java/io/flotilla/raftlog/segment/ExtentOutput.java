package io.flotilla.raftlog.segment;

import static io.flotilla.raftlog.io.DirectIo.BLOCK_BYTES;

import io.flotilla.raftlog.io.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Writes consecutive bytes through a staging buffer, and computes their checksum. With a handle for direct I/O, only the
 * partial blocks at both ends go through the page cache, so no byte outside the extent is written.
 */
final class ExtentOutput implements Closeable {
    private final DiskFile file;
    private final Optional<DiskFile> direct;
    private final CRC32C crc = new CRC32C();
    private final CRC32C partCrc = new CRC32C();

    /** A byte has the same place in its block here as in the file. */
    private final ByteBuffer staging = StagingBuffers.borrow();

    /** The position in the file of the first staged byte. */
    private int position;

    /** @param direct the same file; closed with this object */
    ExtentOutput(DiskFile file, Optional<DiskFile> direct, int position) {
        this.file = file;
        this.direct = direct;
        this.position = position;
        staging.position(position % BLOCK_BYTES);
    }

    /** Returns the checksum of the copy that goes into the file. */
    int put(ByteBuffer bytes) throws IOException {
        partCrc.reset();
        for (int from = bytes.position(); from < bytes.limit(); ) {
            int count = Math.min(bytes.limit() - from, staging.remaining());
            staging.put(bytes.slice(from, count));
            partCrc.update(staging.slice(staging.position() - count, count));
            from += count;
            if (!staging.hasRemaining()) {
                flush();
            }
        }
        return (int) partCrc.getValue();
    }

    void flush() throws IOException {
        int from = position % BLOCK_BYTES;
        int to = staging.position();
        crc.update(staging.slice(from, to - from));
        int blocksFrom = from == 0 ? 0 : BLOCK_BYTES;
        int blocksTo = to - to % BLOCK_BYTES;
        if (direct.isPresent() && blocksFrom < blocksTo) {
            write(file, from, blocksFrom);
            write(direct.get(), blocksFrom, blocksTo);
            write(file, blocksTo, to);
        } else {
            write(file, from, to);
        }
        staging.position(position % BLOCK_BYTES);
    }

    private void write(DiskFile target, int from, int to) throws IOException {
        target.write(staging.slice(from, to - from), position);
        position += to - from;
    }

    /** Returns the position in the file after the flushed bytes. */
    int position() {
        return position;
    }

    /** Returns the checksum of the flushed bytes. */
    int crc() {
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        StagingBuffers.release(staging);
        if (direct.isPresent()) {
            direct.get().close();
        }
    }
}
