package io.flotilla.raftlog.raft.ratis.legacy;

import static java.nio.file.StandardOpenOption.READ;

import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.ObjIntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One file of the shared log, named {@code log_<number>_<salt>}. */
final class SharedFile implements Closeable {
    private static final Pattern NAME = Pattern.compile("log_\\d{18}_([0-9a-f]{8})");
    private static final int READ_BYTES_MAX = 256 << 10;

    private final Path path;
    private final int salt;
    private final long size;
    private final DiskFile file;

    private SharedFile(Path path, int salt, long size, DiskFile file) {
        this.path = path;
        this.salt = salt;
        this.size = size;
        this.file = file;
    }

    static boolean isOne(Path path) {
        return NAME.matcher(path.getFileName().toString()).matches();
    }

    /** Opens a file, which the caller closes or deletes. */
    static SharedFile open(Path path) throws IOException {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) {
            throw new IllegalArgumentException(path + " is not a file of a shared log");
        }
        return new SharedFile(
                path, HexFormat.fromHexDigits(name.group(1)), Files.size(path), DiskFile.open(path, READ));
    }

    long bytes() {
        return size;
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
        for (int at = 0; at < size; at += READ_BYTES_MAX) {
            file.read(content.slice(at, Math.min(READ_BYTES_MAX, content.capacity() - at)), at);
        }
        Records.scan(content, salt, visitor);
    }

    /** Closes the file and deletes it durably. */
    void delete() throws IOException {
        close();
        Files.delete(path);
        DurableFiles.syncDirectory(path.resolveSibling("."));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
