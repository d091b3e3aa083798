package io.flotilla.raftlog.raft.ratis.shared;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ratis.files.OwnFiles;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The smallest shared log, on a real disk. It writes and recycles only when the test steps it. */
final class SteppedLog implements EntryLog.Owner {
    private static final int ENTRY_BYTES_MAX = 64 << 10;

    final List<IOException> failures = new ArrayList<>();
    final List<Long> syncs = new ArrayList<>();
    final SharedLog shared;
    int checkpointsWanted;

    private final Path root;
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    SteppedLog(Path root) {
        this.root = root;
        this.shared =
                new SharedLog(folder(), 1, ENTRY_BYTES_MAX, new SharedLog.Threads(tasks::add, tasks::add), syncs::add);
    }

    static GroupId group(int member) {
        return new GroupId(new UUID(1, member));
    }

    static LogEntryProto entry(long term, long index, int bytes) {
        byte[] data = new byte[bytes];
        new Random(term * 1_000 + index).nextBytes(data);
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                .build();
    }

    Path folder() {
        return root.resolve("shared");
    }

    List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.sorted().toList();
        }
    }

    OwnFiles own(int member) {
        return new OwnFiles(group(member), root.resolve("member-" + member), 2 * ENTRY_BYTES_MAX, ENTRY_BYTES_MAX);
    }

    List<LogEntryProto> ownEntries(int member) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        own(member).scan((entry, location) -> entries.add(entry));
        return entries;
    }

    MemberLog open(int member) throws IOException {
        Files.createDirectories(own(member).directory());
        return shared.open(group(member), own(member), -1, entry -> {}, this);
    }

    /** Appends an entry and tells whether it became durable. */
    boolean write(MemberLog log, LogEntryProto entry) {
        CompletableFuture<Long> durable = log.append(entry);
        work();
        return durable.isDone() && !durable.isCompletedExceptionally();
    }

    void work() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    void flipBit(int position) throws IOException {
        Path file = files().get(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }

    /** Does for members 1 and 2 what a start does after a crash. */
    void replay() throws IOException {
        SharedLog.recover(folder(), List.of(own(1), own(2)));
    }

    void requireSettled(int member) throws IOException {
        SharedLog.requireSettled(group(member), own(member).directory());
    }

    @Override
    public void synced() {}

    @Override
    public void logFailed(IOException failure) {
        failures.add(failure);
    }

    @Override
    public void wantsCheckpoint() {
        checkpointsWanted++;
    }
}
