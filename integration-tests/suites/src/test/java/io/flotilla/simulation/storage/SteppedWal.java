package io.flotilla.simulation.storage;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import io.flotilla.raftlog.raft.ratis.wal.HardState;
import io.flotilla.raftlog.raft.ratis.wal.MemberLog;
import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** A write-ahead log of 16 files of 20 KiB on a simulated disk. It writes on the caller's thread, by a manual clock. */
final class SteppedWal {
    static final int FILE_BYTES = 20 << 10;
    static final int ENTRY_BYTES = 3_000;

    /** So many entries, each in a round of its own, fill all files. */
    static final int ENTRIES_PER_CYCLE = 80;

    final SimulatedDisk disk;
    final WriteAheadLog wal;
    int rounds;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private boolean holding;
    private long nanos;

    SteppedWal(SimulatedDisk disk) throws IOException {
        this.disk = disk;
        this.wal = WriteAheadLog.open(
                directoryOn(disk),
                new WriteAheadLog.Settings(
                        1,
                        6_000,
                        Integer.MAX_VALUE,
                        1 << 20,
                        this::execute,
                        Runnable::run,
                        () -> nanos,
                        n -> rounds++));
    }

    private void execute(Runnable task) {
        if (holding) {
            held.add(task);
        } else {
            task.run();
        }
    }

    /** Lets the writes of an action queue up before any is written. */
    void together(Runnable action) {
        holding = true;
        action.run();
        holding = false;
        while (!held.isEmpty()) {
            held.remove().run();
        }
    }

    /** Lets time pass, in which the log is polled twice. */
    void idle(Duration time) {
        nanos += time.toNanos();
        wal.poll();
        wal.poll();
    }

    /** Returns the disk after a power loss. */
    SimulatedDisk image() {
        return CrashStates.anyOf(disk, new SplittableRandom(1)).disk();
    }

    static Path directoryOn(SimulatedDisk disk) {
        return disk.fileSystem().getPath("/wal");
    }

    static List<Path> filesOn(SimulatedDisk disk) throws IOException {
        try (Stream<Path> files = Files.list(directoryOn(disk))) {
            return files.sorted().toList();
        }
    }

    static void overwrite(Path file, long position, byte[] bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(bytes), position);
            channel.force(false);
        }
    }

    static GroupId group(int number) {
        return new GroupId(new UUID(1, number));
    }

    static LogEntryProto entry(int member, long term, long index) {
        byte[] data = new byte[ENTRY_BYTES];
        Arrays.fill(data, (byte) (1 + member + index % 100));
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                .build();
    }

    Member create(int number) throws IOException {
        wal.create(HardState.initial(group(number)), LogPosition.NONE);
        return open(number, -1);
    }

    /** Opens a member as a host does. */
    Member open(int number, long checkpoint) throws IOException {
        wal.requireIntact(group(number));
        MemberLog log = wal.open(group(number), Optional.empty());
        log.continueFrom(new LogPosition(1, checkpoint));
        log.checkpointed(checkpoint);
        Member member = new Member(number, log);
        log.start(member, configuration -> {});
        return member;
    }

    /** A member in term 1 that takes a checkpoint as soon as it is asked to. */
    static final class Member implements EntryLog.Owner {
        final int number;
        final MemberLog log;
        boolean takesCheckpoints = true;
        boolean throwsOnFailure;
        int checkpointRequests;

        @Nullable
        IOException failure;

        Member(int number, MemberLog log) {
            this.number = number;
            this.log = log;
        }

        CompletableFuture<Long> append() {
            return log.append(
                    entry(number, 1, log.last() == null ? 0 : log.last().index() + 1));
        }

        void appendAndCommit(int count) {
            for (int i = 0; i < count; i++) {
                long index = append().getNow(-1L);
                if (index < 0) {
                    throw new IllegalStateException("the write waits");
                }
                log.committed(index);
                log.release(index);
            }
        }

        @Override
        public void synced() {}

        @Override
        public void logFailed(IOException cause) {
            failure = cause;
            if (throwsOnFailure) {
                throw new IllegalStateException("injected bug");
            }
        }

        @Override
        public void wantsCheckpoint() {
            checkpointRequests++;
            if (takesCheckpoints) {
                log.checkpointed(log.commitIndex());
            }
        }
    }
}
