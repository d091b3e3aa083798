package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files {@code log_<number>} of the write-ahead log. A <em>position</em> is a file's number times 2^32 plus an offset
 * in it. Files before the manifest's first one are spare. They are renamed and reused, which needs no free space.
 *
 * <p>Threading: any thread may {@link #read}; the rest is confined to the writer.
 */
final class WalFiles implements Closeable {
    private static final Pattern NAME = Pattern.compile("log_(\\d{10})");

    private final Path directory;
    private final boolean readOnly;
    private final NavigableMap<Long, WalFile> inUse = new ConcurrentSkipListMap<>();
    private final Deque<Path> spare = new ArrayDeque<>();
    private long first;
    private long next;

    private WalFiles(Path directory, long first, boolean readOnly) {
        this.readOnly = readOnly;
        this.directory = directory;
        this.first = first;
        this.next = first;
    }

    /** Opens the files from a number on. The caller closes them. */
    static WalFiles open(Path directory, long first) throws IOException {
        return open(directory, first, false);
    }

    static WalFiles openReadOnly(Path directory, long first) throws IOException {
        return open(directory, first, true);
    }

    private static WalFiles open(Path directory, long first, boolean readOnly) throws IOException {
        WalFiles files = new WalFiles(directory, first, readOnly);
        try (Stream<Path> paths = Files.list(directory)) {
            for (Path path : paths.sorted().toList()) {
                files.register(path);
            }
            if (!readOnly) {
                DurableFiles.syncDirectory(directory); // the last process may have ended before it did
            }
            return files;
        } catch (Throwable failure) {
            files.close();
            throw failure;
        }
    }

    private void register(Path path) throws IOException {
        Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
        if (!name.matches()) {
            return;
        }
        long number = Long.parseLong(name.group(1));
        if (number < first) {
            spare.add(path);
        } else {
            inUse.put(number, readOnly ? WalFile.openReadOnly(path) : WalFile.open(path));
            next = number + 1;
        }
    }

    boolean isReadOnly() {
        return readOnly;
    }

    static long startOf(long number) {
        return number << Integer.SIZE;
    }

    static long numberOf(long position) {
        return position >>> Integer.SIZE;
    }

    static int offsetOf(long position) {
        return (int) position;
    }

    /** Returns the files that may hold entries, by number. */
    NavigableMap<Long, WalFile> inUse() {
        return inUse;
    }

    /** Returns the number of the first file that is not spare. */
    long first() {
        return first;
    }

    /** Returns the number of files from the first to the newest. */
    long count() {
        return next - first;
    }

    /**
     * Starts a file after all others, and returns its number.
     *
     * @param numberMin higher than the number of a file that is missing
     */
    long add(long numberMin) throws IOException {
        long number = Math.max(next, numberMin);
        Path path = directory.resolve(String.format(Locale.ROOT, "log_%010d", number));
        Path reused = Files.exists(path) ? null : spare.poll(); // it exists if an earlier attempt has failed
        if (reused != null) {
            Files.move(reused, path, StandardCopyOption.ATOMIC_MOVE);
        }
        WalFile file = WalFile.open(path);
        try {
            DurableFiles.syncDirectory(directory);
        } catch (IOException failure) {
            file.close();
            throw failure;
        }
        inUse.put(number, file);
        next = number + 1;
        return number;
    }

    /** Makes the files before a number spare, and deletes spare files while there are more than {@code filesMax} in all. */
    void freeBefore(long number, int filesMax) throws IOException {
        first = number;
        for (Map.Entry<Long, WalFile> file : inUse.headMap(number).entrySet()) {
            inUse.remove(file.getKey());
            spare.add(file.getValue().path());
            file.getValue().close();
        }
        while (!spare.isEmpty() && inUse.size() + spare.size() > filesMax) {
            Files.deleteIfExists(spare.remove());
        }
    }

    /** @throws IOException if the payload is damaged, or its file is no longer in use */
    ByteBuffer read(long position, int bytes, int crc) throws IOException {
        WalFile file = inUse.get(numberOf(position));
        if (file == null) {
            throw new IOException(
                    "file " + numberOf(position) + " of the write-ahead log in " + directory + " is no longer in use");
        }
        ByteBuffer payload = file.read(offsetOf(position), bytes);
        if (Crc32c.of(payload, 0, bytes) != crc) {
            throw new IOException("the entry at byte " + offsetOf(position) + " of " + file.path() + " is damaged");
        }
        return payload;
    }

    @Override
    public void close() throws IOException {
        for (WalFile file : inUse.values()) {
            file.close();
        }
    }
}
