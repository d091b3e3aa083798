package io.flotilla.raftlog.raft.ratis.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores a {@link HardStateWatermark} in the file {@code guard} of a group's directory. The file has two slots of
 * {@value #SLOT_BYTES} bytes that are written alternately, so a torn write leaves the previous value intact.
 *
 * <table>
 * <caption>A slot, version 1; integers big-endian</caption>
 * <tr><th>Bytes</th><th>Field</th></tr>
 * <tr><td>4</td><td>magic, "FLMG"</td></tr>
 * <tr><td>4</td><td>version, 1</td></tr>
 * <tr><td>4</td><td>bytes of the body</td></tr>
 * <tr><td colspan="2">body:</td></tr>
 * <tr><td>8</td><td>sequence number; the slot with the higher one is current</td></tr>
 * <tr><td>16</td><td>group id</td></tr>
 * <tr><td>8</td><td>term</td></tr>
 * <tr><td>8, 8</td><td>term and index of the newest entry synced, 0 and -1 for none</td></tr>
 * <tr><td>8, 8, 4</td><td>term and index of the latest configuration, CRC-32C of its file; 0, -1, 0 for none</td></tr>
 * <tr><td>8, 8</td><td>term and index where the log began, 0 and -1 for its beginning</td></tr>
 * <tr><td>2, n</td><td>bytes of the vote, the vote in UTF-8; empty for no vote</td></tr>
 * <tr><td colspan="2">after the body:</td></tr>
 * <tr><td>4</td><td>CRC-32C of all bytes before</td></tr>
 * </table>
 *
 * <p>Threading: for one thread at a time.
 */
final class HardStateWatermarkFile implements AutoCloseable {
    static final int SLOT_BYTES = 512;
    private static final String NAME = "guard";
    private static final int SLOTS = 2;
    private static final int MAGIC = 0x464C4D47;
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 12;
    private static final int FIXED_BODY_BYTES = 8 + 16 + 8 + 16 + 20 + 16 + 2;
    private static final int CRC_BYTES = 4;
    private static final int VOTE_BYTES_MAX = SLOT_BYTES - HEADER_BYTES - FIXED_BODY_BYTES - CRC_BYTES;

    private final GroupId group;

    private final DiskFile file;
    private long writes;

    private HardStateWatermarkFile(GroupId group, DiskFile file, long writes) {
        this.group = group;
        this.file = file;
        this.writes = writes;
    }

    static boolean exists(Path directory) {
        return Files.exists(directory.resolve(NAME));
    }

    /**
     * Returns the newest readable watermark; empty if there is none, as in a directory written by an older version.
     *
     * @throws DamagedMember if it belongs to another group
     */
    static Optional<HardStateWatermark> read(GroupId group, Path directory) throws IOException {
        Slot newest = newest(directory);
        if (newest == null) {
            return Optional.empty();
        }
        if (!newest.group.equals(group)) {
            throw new DamagedMember("the directory " + directory + " of group " + group + " holds files of group "
                    + newest.group + ". This member stays closed");
        }
        return Optional.of(newest.watermark);
    }

    /** Opens the file for writing, creating it if necessary. The caller closes it. */
    static HardStateWatermarkFile open(GroupId group, Path directory) throws IOException {
        Slot newest = newest(directory);
        DiskFile file = DiskFile.open(directory.resolve(NAME), CREATE, READ, WRITE);
        try {
            if (file.size() != SLOTS * SLOT_BYTES) {
                file.truncate(0);
                file.write(ByteBuffer.allocate(SLOTS * SLOT_BYTES), 0); // later writes need no free space
            }
            return new HardStateWatermarkFile(group, file, newest == null ? 0 : newest.number);
        } catch (Throwable failure) {
            file.close();
            throw failure;
        }
    }

    /** Writes without a sync. After a crash the file may hold an older watermark, which is still valid. */
    void write(HardStateWatermark watermark) throws IOException {
        writes++;
        file.write(ByteBuffer.wrap(encoded(group, writes, watermark)), (writes % SLOTS) * SLOT_BYTES);
    }

    void sync() throws IOException {
        file.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private static byte[] encoded(GroupId group, long number, HardStateWatermark watermark) {
        byte[] vote = watermark.votedFor().getBytes(StandardCharsets.UTF_8);
        if (vote.length > VOTE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "peer id '" + watermark.votedFor() + "' is longer than " + VOTE_BYTES_MAX);
        }
        ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
        slot.putInt(MAGIC).putInt(VERSION).putInt(FIXED_BODY_BYTES + vote.length);
        slot.putLong(number);
        slot.putLong(group.value().getMostSignificantBits());
        slot.putLong(group.value().getLeastSignificantBits());
        slot.putLong(watermark.term());
        put(slot, watermark.flushed());
        put(slot, watermark.configuration());
        slot.putInt(watermark.configurationCrc());
        put(slot, watermark.base());
        slot.putShort((short) vote.length).put(vote);
        slot.putInt(Crc32c.beforePosition(slot));
        return slot.array();
    }

    private static void put(ByteBuffer slot, LogPosition position) {
        slot.putLong(position.term()).putLong(position.index());
    }

    private static @Nullable Slot newest(Path directory) throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(directory.resolve(NAME));
        } catch (NoSuchFileException absent) {
            return null;
        }
        Slot newest = null;
        for (int offset = 0; offset < SLOTS * SLOT_BYTES && offset < bytes.length; offset += SLOT_BYTES) {
            Slot slot = decoded(Arrays.copyOfRange(bytes, offset, Math.min(offset + SLOT_BYTES, bytes.length)));
            if (slot != null && (newest == null || slot.number > newest.number)) {
                newest = slot;
            }
        }
        return newest;
    }

    /** Returns null unless the bytes are a complete slot of this version. */
    private static @Nullable Slot decoded(byte[] bytes) {
        ByteBuffer slot = ByteBuffer.wrap(bytes);
        try {
            if (slot.getInt() != MAGIC || slot.getInt() != VERSION) {
                return null;
            }
            int body = slot.getInt();
            if (body < FIXED_BODY_BYTES || body > FIXED_BODY_BYTES + VOTE_BYTES_MAX) {
                return null;
            }
            if (slot.getInt(HEADER_BYTES + body) != Crc32c.of(bytes, 0, HEADER_BYTES + body)) {
                return null;
            }
            long number = slot.getLong();
            GroupId group = new GroupId(new UUID(slot.getLong(), slot.getLong()));
            long term = slot.getLong();
            LogPosition flushed = position(slot);
            LogPosition configuration = position(slot);
            int configurationCrc = slot.getInt();
            LogPosition base = position(slot);
            byte[] vote = new byte[slot.getShort()];
            slot.get(vote);
            String votedFor = new String(vote, StandardCharsets.UTF_8);
            return new Slot(
                    number,
                    group,
                    new HardStateWatermark(term, votedFor, flushed, configuration, configurationCrc, base));
        } catch (BufferUnderflowException | IndexOutOfBoundsException torn) {
            return null;
        }
    }

    private static LogPosition position(ByteBuffer slot) {
        return new LogPosition(slot.getLong(), slot.getLong());
    }

    private record Slot(long number, GroupId group, HardStateWatermark watermark) {}
}
