package io.flotilla.simulation.storage;

import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.replica.SteppedReplica;
import io.flotilla.raftlog.partition.replica.SteppedStorage;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.BatchSlice;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.simulation.disk.CrashImage;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A seeded run of a replica that compacts, trims and receives batches in parts, with a power cut after every disk
 * operation. From each crash state it must recover to the records of a model, and to the same files as a replica that
 * never failed and compacted immediately.
 */
public final class CompactionSimulation {
    private static final PartitionId PARTITION = CompactedLogModel.PARTITION;
    private static final CrashStates.Limits LIMITS = new CrashStates.Limits(3, 3);

    private final SplittableRandom random;
    private final SplittableRandom crashes;
    private final CompactedLogModel history;
    private final Replica steady;
    private Replica crashing;
    private Map<String, ByteBuffer> steadyFiles = Map.of();
    private @Nullable Violation found;
    private long states;

    private CompactionSimulation(long seed, SyncRule syncs) throws IOException {
        this.random = new SplittableRandom(seed);
        this.crashes = random.split();
        this.history = new CompactedLogModel(random.split());
        this.steady = new Replica(new SimulatedDisk(SyncRule.HONEST), SimulatedIndex.empty());
        this.crashing = new Replica(new SimulatedDisk(syncs), SimulatedIndex.empty());
        watch(crashing);
    }

    /**
     * Runs a simulation and returns the number of crash states tried.
     *
     * @throws Violation at the first state that violates a guarantee
     */
    public static long run(long seed, int steps, SyncRule syncs) {
        int step = 0;
        try {
            CompactionSimulation simulation = new CompactionSimulation(seed, syncs);
            for (; step < steps; step++) {
                simulation.step();
            }
            return simulation.states;
        } catch (IOException | Violation failure) {
            throw new Violation("compaction, seed " + seed + ", action " + step + ": " + failure.getMessage(), failure);
        }
    }

    private void watch(Replica replica) {
        replica.index.observe((operation, changed) -> {});
        replica.disk.observe((operation, changed) ->
                CrashStates.visitAll(replica.disk, LIMITS, crashes, image -> check(operation, image)));
    }

    private void step() throws IOException {
        history.grow(steady.stepped.log().end().activeBase());
        steadyFiles = steady.settle();
        while (crashing.applyNext()) {
            int action = random.nextInt(12);
            if (action < 3) {
                crashing.stepped.checkpoint();
            }
            if (action < 7) {
                crashing.stepped.runOneQueued();
            } else if (action == 7) {
                crashing = afterPowerLoss(CrashStates.anyOf(crashing.disk, crashes));
                watch(crashing);
            }
        }
        if (found != null) {
            throw found;
        }
    }

    private Replica afterPowerLoss(CrashImage image) throws IOException {
        return new Replica(
                image.disk(),
                crashes.nextInt(8) == 0
                        ? SimulatedIndex.empty()
                        : crashing.index.afterPowerLoss(crashes.nextInt(crashing.index.unsynced() + 1)));
    }

    /** Records a violation instead of throwing it, because the replica would treat the exception as a disk failure. */
    private void check(Supplier<String> operation, CrashImage image) {
        states++;
        try {
            Map<String, ByteBuffer> files = afterPowerLoss(image).settle();
            if (!files.equals(steadyFiles)) {
                throw new IOException("the files " + files + " differ from " + steadyFiles);
            }
        } catch (IOException | RuntimeException failure) {
            if (found == null) {
                found = new Violation(
                        failure.getMessage() + ", after " + operation.get() + "\n  disk: " + image.describe(), failure);
            }
        }
    }

    private final class Replica {
        final SimulatedDisk disk;
        final SimulatedIndex index;
        final SteppedReplica stepped;
        final Path directory;
        int next;

        Replica(SimulatedDisk disk, SimulatedIndex index) throws IOException {
            this.disk = disk;
            this.index = index;
            SteppedStorage storage = SteppedStorage.open(disk.fileSystem().getPath("/partitions"));
            if (history.entries().isEmpty()) {
                storage.create(PARTITION, new PartitionSettings(64 << 10, 64 << 10), index);
            }
            this.directory = storage.directoryOf(PARTITION);
            this.stepped = storage.replica(PARTITION, index, StorageSettings.DEFAULT, () -> 0);
            this.next = Math.toIntExact(stepped.open().index() + 1);
        }

        boolean applyNext() throws IOException {
            if (next == history.entries().size()) {
                return false;
            }
            stepped.apply(
                    new LogPosition(1 + next / 25, next),
                    history.entries().get(next).duplicate());
            next++;
            return true;
        }

        /**
         * Applies all entries and finishes compaction, compares the records with the model's, and returns the files.
         */
        Map<String, ByteBuffer> settle() throws IOException {
            while (applyNext()) {
                stepped.checkpoint();
            }
            stepped.runQueued();
            stepped.runRepeated();
            stepped.runQueued();
            compareRecords(stepped.log());
            Map<String, ByteBuffer> files = new TreeMap<>();
            try (Stream<Path> all = Files.list(directory)) {
                for (Path file :
                        all.filter(path -> !path.toString().endsWith(".tmp")).toList()) {
                    files.put(file.toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
                }
            }
            return files;
        }

        private void compareRecords(SegmentedLog log) throws IOException {
            List<LogRecord> read = new ArrayList<>();
            for (long offset = log.startOffset(); offset < log.end().endOffset(); ) {
                BatchSlice slice = log.read(offset, 1 << 20);
                RecordBatch.in(slice.bytes()).forEach(batch -> read.addAll(batch.records()));
                offset = slice.nextOffset();
            }
            read.removeIf(record -> record.offset() < log.startOffset());
            if (!read.equals(history.recordsLeft())) {
                throw new IOException("the log has " + read + ", the model " + history.recordsLeft());
            }
            if (!log.latestByTime().equals(read.stream().max(Comparator.comparingLong(LogRecord::timestampMillis)))) {
                throw new IOException("a search by time finds " + log.latestByTime() + " in " + read);
            }
        }
    }
}
