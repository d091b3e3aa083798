package io.flotilla.raftlog.raft.ratis.legacy;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.files.LogFileReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The log files in a closed member's directory, for imports. They are in Ratis's format, so Ratis and this class can
 * read each other's files. No file stays open, and a change that a crash interrupts can be
 * repeated.
 *
 * <p>Threading: for one thread at a time.
 */
public final class OwnFiles {
    /**
     * The location of an entry.
     *
     * @param file the first index of its file
     * @param position the position of the entry's bytes, after its length
     */
    public record Location(long index, long file, int position, int bytes) {
        int end() {
            return position + bytes + LogFileReader.CRC_BYTES;
        }
    }

    /** Supplies the bytes of the entries to write, numbered from 0. */
    public interface Source {
        ByteBuffer entry(int number) throws IOException;
    }

    private final GroupId group;
    private final Path directory;
    private final int fileBytes;
    private final int entryBytesMax;
    private final Map<Long, Path> names = new HashMap<>();

    /** @param fileBytes a file that has so many bytes takes no more entries */
    public OwnFiles(GroupId group, Path directory, int fileBytes, int entryBytesMax) {
        this.group = group;
        this.directory = directory;
        this.fileBytes = fileBytes;
        this.entryBytesMax = entryBytesMax;
    }

    public Path directory() {
        return directory;
    }

    /** Visits every complete entry, in file order. */
    public void scan(BiConsumer<LogEntryProto, Location> visitor) throws IOException {
        for (LogFile file : LogFile.in(directory)) {
            LogFileReader.read(group, file.path(), entryBytesMax, (term, index, bytes, offset, length, foreign) -> {
                visitor.accept(
                        LogEntryProto.parser().parseFrom(bytes, offset, length),
                        new Location(index, file.first(), offset, length));
                return file.isOpen() || index < file.last();
            });
        }
    }

    /** @throws DamagedMember if the entry is not as it was written */
    public ByteBuffer read(Location location) throws IOException {
        if (names.isEmpty()) {
            LogFile.in(directory).forEach(file -> names.put(file.first(), file.path()));
        }
        Path path = names.getOrDefault(location.file(), LogFile.openName(directory, location.file()));
        int lengthBytes = CodedOutputStream.computeUInt32SizeNoTag(location.bytes());
        int checked = lengthBytes + location.bytes();
        ByteBuffer stored = ByteBuffer.allocate(checked + LogFileReader.CRC_BYTES);
        try (DiskFile file = DiskFile.open(path, READ)) {
            file.readUpTo(stored, location.position() - (long) lengthBytes);
        } catch (NoSuchFileException gone) {
            throw new DamagedMember("the file " + path + " of the Raft log of group " + group + " is missing", gone);
        }
        if (stored.hasRemaining() || stored.getInt(checked) != Crc32c.of(stored, 0, checked)) {
            throw new DamagedMember("entry " + location.index() + " of group " + group + " is damaged in " + path);
        }
        return stored.slice(lengthBytes, location.bytes());
    }

    /** Deletes the files that end before an index, the oldest first, so that no crash leaves a gap. */
    public void deleteBefore(long index) throws IOException {
        for (LogFile file : LogFile.in(directory)) {
            if (!file.isOpen() && file.last() < index) {
                delete(file);
            }
        }
    }

    private void delete(LogFile file) throws IOException {
        Files.delete(file.path());
        DurableFiles.syncDirectory(directory);
    }

    /**
     * Durably replaces all entries after a given one.
     *
     * @param kept the last entry to keep; null for none
     * @param first the index of the first new entry
     * @param count the number of new entries, 0 or more
     * @return the locations of the new entries
     */
    public List<Location> replaceAfter(@Nullable Location kept, long first, int count, Source entries)
            throws IOException {
        names.clear();
        endWith(kept);
        List<Location> locations = new ArrayList<>(count);
        if (kept == null && count == 0) {
            return locations;
        }
        long file = kept == null ? first : kept.file();
        fill(file, kept == null ? 0 : kept.end(), first, count, entries, locations);
        while (locations.size() < count) {
            long next = first + locations.size();
            DurableFiles.rename(LogFile.openName(directory, file), LogFile.closedName(directory, file, next - 1));
            file = next;
            fill(file, 0, first, count, entries, locations);
        }
        return locations;
    }

    /** Makes the file of an entry the last one, and an open one. */
    private void endWith(@Nullable Location kept) throws IOException {
        if (kept == null) {
            deleteBefore(Long.MAX_VALUE);
        }
        List<LogFile> files = LogFile.in(directory);
        for (int i = files.size() - 1; i >= 0; i--) {
            LogFile file = files.get(i);
            if (kept == null || file.first() > kept.file()) {
                delete(file);
            } else if (file.first() == kept.file() && !file.isOpen()) {
                DurableFiles.rename(file.path(), LogFile.openName(directory, file.first()));
            }
        }
    }

    /** Writes the remaining entries to the open file until it is full. */
    private void fill(long name, int keptBytes, long first, int count, Source entries, List<Location> locations)
            throws IOException {
        try (DiskFile file = DiskFile.open(LogFile.openName(directory, name), CREATE, WRITE)) {
            file.truncate(keptBytes);
            int end = keptBytes;
            if (end == 0) {
                file.write(StandardCharsets.US_ASCII.encode(LogFileReader.HEADER), 0);
                end = LogFileReader.HEADER.length();
            }
            while (locations.size() < count && end < fileBytes) {
                ByteBuffer entry = entries.entry(locations.size());
                int bytes = entry.remaining();
                Location location = new Location(
                        first + locations.size(), name, end + CodedOutputStream.computeUInt32SizeNoTag(bytes), bytes);
                file.write(stored(entry, location.end() - end), end);
                locations.add(location);
                end = location.end();
            }
            file.force();
        }
        DurableFiles.syncDirectory(directory);
    }

    private static ByteBuffer stored(ByteBuffer entry, int storedBytes) throws IOException {
        ByteBuffer stored = ByteBuffer.allocate(storedBytes);
        CodedOutputStream length = CodedOutputStream.newInstance(stored.array());
        length.writeUInt32NoTag(entry.remaining());
        stored.position(length.getTotalBytesWritten()).put(entry);
        return stored.putInt(Crc32c.beforePosition(stored)).flip();
    }
}
