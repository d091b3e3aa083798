package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a member from starting with a corrupt or outdated configuration file. Ratis writes the file without a
 * checksum, and starts without peers if it cannot read it. The file is a copy of a log entry, and is compared with that
 * entry until it is purged.
 *
 * <p>The watermark is not synced when it is written, so after a power loss the file may be newer than the watermark.
 */
final class ConfigurationFileCheck {
    private final GroupId group;
    private final Path file;
    private final @Nullable HardStateWatermark watermark;

    /** Null if the member knows no peers. */
    private final @Nullable ConfigurationFile peers;

    private ConfigurationFileCheck(
            GroupId group, Path file, @Nullable HardStateWatermark watermark, @Nullable ConfigurationFile peers) {
        this.group = group;
        this.file = file;
        this.watermark = watermark;
        this.peers = peers;
    }

    /** Reads the configuration file in a group's directory. */
    static ConfigurationFileCheck read(GroupId group, Path directory, Optional<HardStateWatermark> watermark)
            throws IOException {
        Path file = GroupDirectories.configurationFile(directory);
        if (!Files.exists(file)) {
            return new ConfigurationFileCheck(group, file, watermark.orElse(null), null);
        }
        ConfigurationFile peers =
                ConfigurationFile.read(file).orElseThrow(() -> refusal(group, file, "cannot be read"));
        return new ConfigurationFileCheck(group, file, watermark.orElse(null), peers);
    }

    /** Returns the index of the entry that the file copies, which {@link #check} looks up in the log. */
    long index() {
        return peers == null ? -1 : peers.position().index();
    }

    /**
     * @param log the content of the member's log
     * @param durable the position of its checkpoint
     * @throws DamagedMember if the file contradicts the log, the checkpoint or the watermark
     */
    void check(LogContent log, LogPosition durable) throws DamagedMember {
        LogPosition end = log.last().index() > durable.index() ? log.last() : durable;
        LogPosition recorded = watermark == null ? LogPosition.NONE : watermark.configuration();
        LogPosition position = peers == null ? LogPosition.NONE : peers.position();
        if (position.term() > 0 && position.index() > end.index()) {
            throw refusal(group, file, "is at index " + position.index() + ", beyond the end of its log " + end);
        }
        if (peers != null
                && watermark != null
                && position.equals(recorded)
                && peers.crc() != watermark.configurationCrc()) {
            throw refusal(group, file, "has changed though the peers have not");
        }
        OptionalInt held = log.checksumAt(position.index());
        // InstallSnapshot carries the leader's configuration without its term.
        boolean installed = peers != null && position.term() == 0 && position.index() == recorded.index();
        // A start applies the entries after the checkpoint again, and each configuration among them rewrites the file.
        boolean replaying = position.term() > 0 && held.isPresent() && recorded.index() > durable.index();
        if (isBefore(position, recorded) && !installed && !replaying) {
            throw refusal(
                    group,
                    file,
                    "is at index " + position.index() + ", but the member had the configuration at " + recorded);
        }
        boolean purged = position.term() > 0 && held.isEmpty();
        if (watermark != null
                && purged
                && isBefore(recorded, position)
                && !mayHaveMissed(watermark, position, durable)) {
            throw refusal(
                    group,
                    file,
                    "is at " + position + ", which is not in its log, but the member had the configuration at "
                            + recorded);
        }
        boolean repeated = held.isEmpty() || (peers != null && held.getAsInt() == peers.crc());
        if (position.term() > 0 && !repeated && !isReplacedBeginning(log, position)) {
            throw refusal(
                    group,
                    file,
                    "is at " + position + ", but differs from the log's entry there, which has term "
                            + log.termAt(position.index()).orElse(0));
        }
    }

    /**
     * Returns whether the watermark is older than the checkpoint, and a configuration at this position can have been
     * committed between the two. Only a checkpoint lets an entry be purged, so a watermark that has reached the
     * checkpoint is current.
     */
    private static boolean mayHaveMissed(HardStateWatermark watermark, LogPosition position, LogPosition durable) {
        LogPosition recorded = watermark.configuration();
        boolean followsWatermark =
                recorded.term() == 0 || (position.index() > recorded.index() && position.term() >= recorded.term());
        return watermark.flushed().index() < durable.index() && followsWatermark && position.term() <= durable.term();
    }

    /**
     * A member can store the configuration of entry 0 before a later leader replaces that entry with the same peers.
     */
    private static boolean isReplacedBeginning(LogContent log, LogPosition position) {
        return position.index() == 0 && log.termAt(0).orElse(0) > position.term();
    }

    private static boolean isBefore(LogPosition position, LogPosition other) {
        return position.index() < other.index()
                || (position.index() == other.index() && position.term() < other.term());
    }

    private static DamagedMember refusal(GroupId group, Path file, String found) {
        return new DamagedMember("the stored peers of group " + group + " have changed: " + file + " " + found
                + ". This member stays closed");
    }
}
