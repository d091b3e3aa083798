package io.flotilla.simulation.storage;

import io.flotilla.protocol.record.LogRecord;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.replica.SteppedReplica;
import io.flotilla.raftlog.partition.replica.SteppedStorage;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.BatchSlice;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.simulation.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts the real storage on a crash image, replays the entries after its checkpoint, and checks the result. */
final class RecoveryChecker {
    private static final int READS = 3;
    private static final int READ_BYTES_MAX = 12_000;

    private final PartitionId id;
    private final StorageSettings settings;
    private final Machine machine;
    private final DurabilityContract durabilityContract;
    private final SplittableRandom random;

    RecoveryChecker(
            PartitionId id,
            StorageSettings settings,
            Machine machine,
            DurabilityContract durabilityContract,
            SplittableRandom random) {
        this.id = id;
        this.settings = settings;
        this.machine = machine;
        this.durabilityContract = durabilityContract;
        this.random = random;
    }

    /** @throws Violation if the contract is violated */
    void check(SimulatedDisk disk, SimulatedIndex index) {
        try {
            SteppedStorage storage = SteppedStorage.open(rootOf(disk));
            boolean present = storage.replicas().contains(id);
            require(
                    present || durabilityContract.presence() != DurabilityContract.Presence.PRESENT,
                    () -> "the replica is gone");
            require(
                    !present || durabilityContract.presence() != DurabilityContract.Presence.ABSENT,
                    () -> "the deleted replica is there again");
            if (present) {
                require(
                        !durabilityContract.joined() || storage.hasJoined(id),
                        () -> "the replica forgot that it had joined its group");
                recover(storage, index, disk);
            }
        } catch (IOException | RuntimeException failure) {
            throw failure instanceof Violation violation
                    ? violation
                    : new Violation("the replica does not start: " + failure, failure);
        }
    }

    static Path rootOf(SimulatedDisk disk) {
        return disk.fileSystem().getPath("/data/partitions");
    }

    private void recover(SteppedStorage storage, SimulatedIndex index, SimulatedDisk disk) throws IOException {
        LogPosition position = checkDurable(storage);
        require(
                position.index() >= durabilityContract.durable(),
                () -> position + " is behind entry " + durabilityContract.durable()
                        + ", whose effects were said to be durable");
        SteppedReplica replica = storage.replica(id, machine.indexSeen(index), settings, () -> 0);
        require(replica.open().equals(position), () -> "opened at another position than its checkpoint's");
        ModelRaftLog raft = durabilityContract.raft();
        checkReads(replica.log(), raft.stateAt(position.index()), 1);

        for (long next = machine.replayFrom(position); next <= durabilityContract.committed(); next++) {
            ModelRaftLog.Entry entry = raft.entry(Math.max(0, next));
            if (entry.data() == null) {
                replica.applied(entry.position());
            } else {
                raft.checkResult(next, replica.apply(entry.position(), entry.data()));
            }
        }
        checkReads(replica.log(), raft.stateAt(durabilityContract.committed()), READS);
        replica.close();
        require(
                checkDurable(storage).index() == durabilityContract.committed(),
                () -> "the last checkpoint holds less than was applied");
        checkFiles(storage.directoryOf(id), disk);
    }

    private LogPosition checkDurable(SteppedStorage storage) throws IOException {
        SteppedStorage.Durable found = storage.durable(id);
        LogPosition position = found.position();
        require(
                position.index() <= durabilityContract.committed()
                        && position.equals(durabilityContract.raft().positionAt(position.index())),
                () -> position + " is not a position of the Raft log");
        ReferenceLog.State expected = durabilityContract.raft().stateAt(position.index());
        require(
                found.end().equals(expected.end()) && found.memory().equals(expected.memory()),
                () -> "the checkpoint at " + position + " holds " + found + ", expected " + expected);
        return position;
    }

    private void checkFiles(Path directory, SimulatedDisk disk) throws IOException {
        ReferenceLog.State expected = durabilityContract.raft().stateAt(durabilityContract.committed());
        List<String> names;
        try (Stream<Path> files = Files.list(directory)) {
            names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".log"))
                    .toList();
        }
        int first = expected.firstSegment();
        require(
                names.size() == expected.segmentCount() - first,
                () -> "segments " + names + ", expected " + (expected.segmentCount() - first));
        for (int i = 0; i < names.size(); i++) {
            ReferenceLog.Segment segment = durabilityContract.raft().reference().segment(first + i);
            Path file = directory.resolve(names.get(i));
            require(Long.parseLong(names.get(i).substring(0, 20)) == segment.baseOffset(), () -> "segment " + file);
            int size = i + 1 < names.size() ? segment.size() : expected.end().activeBytes();
            int difference = disk.mismatch(file, segment.bytes(), size);
            require(difference < 0, () -> file + " differs at byte " + difference);
        }
    }

    private void checkReads(SegmentedLog log, ReferenceLog.State expected, int reads) throws IOException {
        require(
                log.end().equals(expected.end()),
                () -> "the log ends at " + log.end() + ", expected " + expected.end());
        long start = expected.startOffset();
        long end = expected.end().endOffset();
        require(log.startOffset() == start, () -> "the log starts at " + log.startOffset() + ", expected " + start);
        for (int left = reads; left > 0 && end > start; left--) {
            long offset = start + random.nextLong(end - start);
            checkRead(offset, log.read(offset, 1 + random.nextInt(READ_BYTES_MAX)));
        }
        if (reads > 1) {
            checkTime(log, 1_000_000 - 300 + random.nextLong(3_000), expected);
            checkTime(log, durabilityContract.raft().reference().maxTimestamp() - random.nextLong(500), expected);
        }
    }

    private void checkRead(long offset, BatchSlice found) {
        ReferenceLog reference = durabilityContract.raft().reference();
        int number = reference.batchOf(offset);
        ReferenceLog.Batch first = reference.batch(number);
        ByteBuffer bytes = found.bytes();
        require(bytes.remaining() >= first.size(), () -> "read nothing at offset " + offset);
        ByteBuffer expected =
                ByteBuffer.wrap(reference.segment(first.segment()).bytes(), first.position(), bytes.remaining());
        require(bytes.equals(expected), () -> "read other bytes at offset " + offset);
        while (reference.batch(number).lastOffset() + 1 < found.nextOffset()) {
            number++;
        }
        ReferenceLog.Batch last = reference.batch(number);
        require(
                last.lastOffset() + 1 == found.nextOffset()
                        && last.position() + last.size() - first.position() == bytes.remaining(),
                () -> "a read at offset " + offset + " of " + bytes.remaining() + " bytes says that it ends at "
                        + found.nextOffset());
    }

    private void checkTime(SegmentedLog log, long millis, ReferenceLog.State state) throws IOException {
        Optional<LogRecord> found = log.firstAtOrAfter(millis);
        OptionalLong expected = durabilityContract
                .raft()
                .reference()
                .firstAtOrAfter(millis, state.startOffset(), state.end().endOffset());
        require(
                found.isPresent() == expected.isPresent()
                        && (found.isEmpty() || found.get().offset() == expected.getAsLong()),
                () -> "time " + millis + " found " + found + ", expected " + expected);
    }

    private static void require(boolean kept, Supplier<String> otherwise) {
        if (!kept) {
            throw new Violation(otherwise.get());
        }
    }
}
