package io.flotilla.raftlog.raft.ratis.wal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.DirectIo;
import io.flotilla.raftlog.io.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One file of the write-ahead log during one use.
 *
 * <p>Threading: one thread writes; any thread may read what is written.
 */
final class WalFile implements Closeable {
    static final int BLOCK_BYTES = DirectIo.BLOCK_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(WalFile.class);

    /** A new file is extended by this many zeros at a time, so that syncing small writes allocates no blocks. */
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(256 << 10).asReadOnlyBuffer();

    /** Larger writes bypass the page cache, because they are rarely read. */
    private static final int CACHED_BYTES_MAX = 32 << 10;

    private final Path path;
    private final DiskFile file;
    private @Nullable DiskFile direct;
    private long size;

    private WalFile(Path path, DiskFile file, long size) {
        this.path = path;
        this.file = file;
        this.size = size;
    }

    /** Opens a file, creating it if necessary. The caller closes it. */
    static WalFile open(Path path) throws IOException {
        long size = Files.exists(path) ? Files.size(path) : 0;
        return new WalFile(path, DiskFile.open(path, CREATE, READ, WRITE), size);
    }

    static WalFile openReadOnly(Path path) throws IOException {
        long size = Files.size(path);
        return new WalFile(path, DiskFile.open(path, READ), size);
    }

    /** Returns the size of the whole blocks that so many bytes need. */
    static int padded(int bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    static ByteBuffer zeros(int bytes) {
        return ZEROS.slice(0, bytes);
    }

    Path path() {
        return path;
    }

    /**
     * Writes whole blocks. The file does not grow beyond {@code bytesMax}.
     *
     * @param blocks outside the heap, at an address that is a multiple of the block size
     */
    void write(ByteBuffer blocks, int offset, int bytesMax) throws IOException {
        int end = offset + blocks.remaining();
        boolean small = blocks.remaining() <= CACHED_BYTES_MAX;
        if (small && end > size) { // first, so that a full disk leaves no complete round
            int extra = Math.min(ZEROS.capacity(), bytesMax - end);
            file.write(zeros(extra), end);
            size = (long) end + extra;
        }
        (small ? file : direct()).write(blocks, offset);
        size = Math.max(size, end);
    }

    private DiskFile direct() {
        if (direct == null) {
            direct = DirectIo.fitsBlocksOf(path) ? DirectIo.open(path).orElse(file) : file;
        }
        return direct;
    }

    /** Replaces existing bytes and syncs them. */
    void overwrite(ByteBuffer bytes, int offset) throws IOException {
        file.write(bytes, offset);
        sync();
    }

    void sync() throws IOException {
        file.forceContent();
    }

    ByteBuffer read(int offset, int bytes) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes);
        file.read(content, offset);
        return content.flip();
    }

    /** Reads the whole file. Blocks that the disk cannot read are logged and returned as zeros. */
    ByteBuffer readAll() {
        ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(size));
        // In parts, because the JDK keeps a buffer of the largest read for the thread.
        for (int at = 0; at < size; at += ZEROS.capacity()) {
            int end = Math.min(at + ZEROS.capacity(), content.capacity());
            if (readInto(content, at, end) != null) {
                readBlocks(content, at, end);
            }
        }
        return content;
    }

    private void readBlocks(ByteBuffer content, int from, int to) {
        IOException last = null;
        for (int at = from; at < to; at += BLOCK_BYTES) {
            int end = Math.min(at + BLOCK_BYTES, to);
            IOException failure = readInto(content, at, end);
            if (failure != null) {
                content.slice(at, end - at).put(zeros(end - at));
                last = failure;
            }
        }
        if (last != null) {
            LOG.error("cannot read all of {} between bytes {} and {}; check its disk: {}", path, from, to, last + "");
        }
    }

    private @Nullable IOException readInto(ByteBuffer content, int from, int to) {
        try {
            file.read(content.slice(from, to - from), from);
            return null;
        } catch (IOException unreadable) {
            return unreadable;
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (direct != null) {
                direct.close();
            }
        }
    }
}
