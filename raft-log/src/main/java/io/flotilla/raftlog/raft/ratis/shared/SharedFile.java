package io.flotilla.raftlog.raft.ratis.shared;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.nio.file.ExtendedOpenOption;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.raft.DamagedMember;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.ObjIntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One file of the shared write-ahead log during one use, named {@code log_<number>_<salt>}.
 *
 * <p>Threading: one thread writes; any thread may read what is written.
 */
final class SharedFile implements Closeable {
    private static final Pattern NAME = Pattern.compile("log_(\\d{18})_([0-9a-f]{8})");

    /** A new file is preallocated with this many zeros at a time, so that syncing small writes allocates no blocks. */
    private static final ByteBuffer RESERVE =
            ByteBuffer.allocateDirect(256 << 10).asReadOnlyBuffer();

    private static final int SMALL_BYTES_MAX = 32 << 10;

    private final Path path;
    private final long number;
    private final int salt;
    private final DiskFile file;

    /**
     * The direct I/O handle for large writes, where supported. They bypass the page cache because they are rarely read.
     */
    private @Nullable DiskFile direct;

    private long size;

    private SharedFile(Path path, long number, int salt, long size, DiskFile file) {
        this.path = path;
        this.number = number;
        this.salt = salt;
        this.size = size;
        this.file = file;
    }

    static String name(long number, int salt) {
        return String.format(Locale.ROOT, "log_%018d_%08x", number, salt);
    }

    static boolean isOne(Path path) {
        return NAME.matcher(path.getFileName().toString()).matches();
    }

    /** Opens a file, and makes it if it is not there. The caller closes it. */
    static SharedFile open(Path path) throws IOException {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) {
            throw new IllegalArgumentException(path + " is no file of a shared log");
        }
        return new SharedFile(
                path,
                Long.parseLong(name.group(1)),
                HexFormat.fromHexDigits(name.group(2)),
                Files.exists(path) ? Files.size(path) : 0,
                DiskFile.open(path, CREATE, READ, WRITE));
    }

    Path path() {
        return path;
    }

    long number() {
        return number;
    }

    int salt() {
        return salt;
    }

    /**
     * Writes blocks and makes them durable. The file does not grow beyond {@code bytesMax}.
     *
     * @param blocks outside the heap, at an address that is a multiple of a block's size
     */
    void store(ByteBuffer blocks, int position, int bytesMax) throws IOException {
        int end = position + blocks.remaining();
        boolean small = blocks.remaining() <= SMALL_BYTES_MAX;
        (small ? file : direct()).write(blocks, position);
        if (end > size) {
            int reserved = small ? Math.min(RESERVE.capacity(), bytesMax - end) : 0;
            file.write(RESERVE.slice(0, reserved), end);
            size = (long) end + reserved;
        }
        sync();
    }

    private DiskFile direct() {
        if (direct == null) {
            try {
                direct = Records.BLOCK_BYTES % Files.getFileStore(path).getBlockSize() == 0
                        ? DiskFile.open(path, WRITE, ExtendedOpenOption.DIRECT)
                        : file;
            } catch (IOException | UnsupportedOperationException notHere) {
                direct = file;
            }
        }
        return direct;
    }

    private void sync() throws IOException {
        file.forceContent();
    }

    /**
     * Reads the entry of the record at a position.
     *
     * @throws DamagedMember if it is not as it was written
     */
    ByteBuffer read(int position, int entryBytes) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(Records.HEADER_BYTES + entryBytes);
        file.readUpTo(record, position);
        if (record.hasRemaining() || !Records.isWhole(record, salt + position, 0, record.capacity())) {
            throw new DamagedMember("the entry at byte " + position + " of " + path + " is damaged");
        }
        return record.slice(Records.HEADER_BYTES, entryBytes);
    }

    /** Visits all records with their positions. */
    void scan(ObjIntConsumer<Records.Header> visitor) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(size));
        // In parts, since the JDK keeps a buffer of the largest read for the thread.
        for (int at = 0; at < size; at += RESERVE.capacity()) {
            file.read(content.slice(at, Math.min(RESERVE.capacity(), content.capacity() - at)), at);
        }
        Records.scan(content, salt, visitor);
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
