package io.flotilla.simulation.storage;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.files.OwnFiles;
import io.flotilla.raftlog.raft.ratis.shared.MemberLog;
import io.flotilla.raftlog.raft.ratis.shared.SharedLog;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import io.flotilla.simulation.disk.SimulatedDisk;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** Uses its log as a Raft member would, and tracks which entries the log has acknowledged as durable. */
final class ModelMember implements EntryLog.Owner {
    static final int ENTRY_BYTES_MAX = 6_000;
    private static final int OWN_FILE_BYTES = 8_000;

    private final GroupId group;
    private final NavigableMap<Long, LogEntryProto> entries = new TreeMap<>();

    /** Holds every entry that was ever appended, with the term of the one before it. */
    private final Map<LogEntryProto, Long> written = new HashMap<>();

    private @Nullable MemberLog log;
    private long term = 1;
    private long next;
    private long neededFrom;
    private long acknowledged = -1;
    private boolean replacing;

    ModelMember(int number) {
        this.group = new GroupId(new UUID(1, number));
    }

    GroupId group() {
        return group;
    }

    OwnFiles filesOn(SimulatedDisk disk) {
        return new OwnFiles(group, disk.fileSystem().getPath("/" + group), OWN_FILE_BYTES, ENTRY_BYTES_MAX);
    }

    /** Opens the log and resets the model to its contents. */
    void open(SharedLog shared, SimulatedDisk disk) throws IOException {
        NavigableMap<Long, LogEntryProto> found = new TreeMap<>();
        log = shared.open(group, filesOn(disk), neededFrom - 1, entry -> found.put(entry.getIndex(), entry), this);
        entries.clear();
        entries.putAll(found.tailMap(neededFrom));
        next = neededFrom + entries.size();
        acknowledged = next - 1;
        replacing = false;
        term++;
    }

    void append(SplittableRandom random) {
        byte[] data = new byte[random.nextInt(random.nextInt(4) == 0 ? ENTRY_BYTES_MAX - 100 : 200)];
        random.nextBytes(data);
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(next++)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                .build();
        written.put(
                entry, entries.isEmpty() ? 0 : entries.lastEntry().getValue().getTerm());
        entries.put(entry.getIndex(), entry);
        var unused = log().append(entry).thenAccept(index -> {
            if (entry.equals(entries.get(index))) {
                acknowledged = index;
                replacing = false;
            }
        });
    }

    /** Truncates the log and appends an entry of a new term, as a new leader would. */
    void replace(SplittableRandom random) {
        next = Math.min(next, random.nextLong(neededFrom, next + 1) + 1);
        entries.tailMap(next).clear();
        acknowledged = Math.min(acknowledged, next - 1);
        replacing = true;
        term++;
        log().truncate(next);
        append(random);
    }

    boolean isReplacing() {
        return replacing;
    }

    void purge(SplittableRandom random) throws IOException {
        if (acknowledged > neededFrom) {
            neededFrom = random.nextLong(neededFrom, acknowledged) + 1;
            log().purge(neededFrom - 1);
        }
    }

    /** Skips past the end of the log, as after installing a snapshot. */
    void skip(SplittableRandom random) {
        next += 1 + random.nextInt(3);
        neededFrom = next;
        acknowledged = next - 1;
        entries.clear();
        log().skipTo(new LogPosition(term, next - 1));
    }

    /** Reads all needed entries, from disk where they are durable. */
    void read() throws IOException {
        log().release(next);
        for (LogEntryProto entry : entries.tailMap(neededFrom).values()) {
            require(entry.equals(log().read(entry.getIndex())), "reads another entry " + entry.getIndex());
        }
        require(log().durableIndex() == acknowledged, "calls " + log().durableIndex() + " durable");
    }

    /** Checks the member's own files against the acknowledged entries, after a recovery. */
    void check(SimulatedDisk disk) throws IOException {
        try {
            SharedLog.requireSettled(group, filesOn(disk).directory());
        } catch (DamagedMember lost) {
            // The first replaced entries may be gone while the last ones remain. A repair restores such a member.
            require(replacing, "is taken for damaged");
        }
        NavigableMap<Long, LogEntryProto> found = new TreeMap<>();
        filesOn(disk).scan((entry, location) -> {
            long index = entry.getIndex();
            require(written.containsKey(entry), "has an entry " + index + " that nobody wrote");
            if (!found.isEmpty()) {
                LogEntryProto before = found.lastEntry().getValue();
                require(before.getIndex() == index - 1, "has a gap before " + index);
                require(
                        index <= neededFrom || Objects.equals(written.get(entry), before.getTerm()),
                        "has a replaced entry before " + index);
            }
            found.put(index, entry);
        });
        for (long index = neededFrom; index <= acknowledged; index++) {
            require(Objects.equals(found.get(index), entries.get(index)), "has lost entry " + index);
        }
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw new Violation("the log of group " + group + " " + problem + "; it had promised " + neededFrom + " to "
                    + acknowledged);
        }
    }

    private MemberLog log() {
        return requireNonNull(log);
    }

    @Override
    public void synced() {}

    @Override
    public void wantsCheckpoint() {}

    @Override
    public void logFailed(IOException failure) {
        throw new Violation("the log of group " + group + " failed: " + failure, failure);
    }
}
