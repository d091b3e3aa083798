package io.flotilla.simulation.storage;

import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog;
import io.flotilla.simulation.disk.CrashImage;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A seeded, single-threaded run of the write-ahead log with a busy and a slow partition, with a power cut after every
 * disk operation. Each crash state must have the acknowledged votes and entries and no damage, and applying its logs
 * must give the segments of a replica that never failed and sideloaded nothing.
 */
public final class WalSimulation {
    private static final CrashStates.Limits LIMITS = new CrashStates.Limits(3, 3);
    private static final int SIDELOADED_BYTES_MIN = 300;
    private static final int PURGED_BYTES_MIN = 8_000;

    private final SplittableRandom random;
    private final SplittableRandom crashes;
    private final List<PartitionHistory> histories;
    private final List<WalReplica> replicas = new ArrayList<>();
    private final Queue<Runnable> writer = new ArrayDeque<>();
    private final Queue<Runnable> sideloaders = new ArrayDeque<>();
    private SimulatedDisk disk;
    private WriteAheadLog wal;

    /** Whether the writer waits, so that several writes share a round. Calls that block need it to run at once. */
    private boolean writerWaits;

    private @Nullable Violation found;
    private long states;

    private WalSimulation(long seed, SyncRule syncs) throws IOException {
        this.random = new SplittableRandom(seed);
        this.crashes = random.split();
        this.histories = List.of(new PartitionHistory(0, random.split()), new PartitionHistory(1, random.split()));
        this.disk = new SimulatedDisk(syncs);
        try (WriteAheadLog empty = open(disk, Runnable::run, Runnable::run)) {
            for (PartitionHistory history : histories) {
                WalReplica.create(history, disk, empty);
            }
        }
        this.wal = start();
    }

    /**
     * Runs a simulation and returns the number of crash states tried.
     *
     * @throws Violation at the first state that violates a guarantee
     */
    public static long run(long seed, int steps, SyncRule syncs) {
        int step = 0;
        try {
            WalSimulation simulation = new WalSimulation(seed, syncs);
            for (; step < steps; step++) {
                simulation.step();
            }
            return simulation.states;
        } catch (IOException | Violation failure) {
            throw new Violation(
                    "write-ahead log, seed " + seed + ", action " + step + ": " + failure.getMessage(), failure);
        }
    }

    /** Its clock jumps, so that the log never waits for a checkpoint and every poll saves the manifest. */
    private static WriteAheadLog open(SimulatedDisk on, Executor writer, Executor sideloaders) throws IOException {
        AtomicLong clock = new AtomicLong();
        return WriteAheadLog.open(
                on.fileSystem().getPath("/wal"),
                new WriteAheadLog.Settings(
                        1,
                        PartitionHistory.ENTRY_BYTES_MAX,
                        SIDELOADED_BYTES_MIN,
                        PURGED_BYTES_MIN,
                        writer,
                        sideloaders,
                        () -> clock.addAndGet(Duration.ofMinutes(1).toNanos()),
                        nanos -> {}));
    }

    private WriteAheadLog start() throws IOException {
        writer.clear();
        sideloaders.clear();
        replicas.clear();
        disk.observe(
                (operation, changed) -> CrashStates.visitAll(disk, LIMITS, crashes, image -> check(operation, image)));
        WriteAheadLog log = open(disk, this::runOrQueue, sideloaders::add);
        for (PartitionHistory history : histories) {
            WalReplica replica = WalReplica.open(history, disk, log);
            replica.resume();
            replicas.add(replica);
        }
        return log;
    }

    private void runOrQueue(Runnable task) {
        if (writerWaits) {
            writer.add(task);
        } else {
            task.run();
        }
    }

    private void step() throws IOException {
        WalReplica replica = replicas.get(random.nextInt(5) > 0 ? 0 : 1);
        int action = random.nextInt(100);
        writerWaits = action < 48;
        if (!writerWaits) {
            runAll(writer);
        }
        if (action < 45) {
            replica.append();
        } else if (action < 48) {
            replica.truncate(random);
        } else if (action < 66) {
            runAll(sideloaders);
        } else if (action < 86) {
            replica.commitAndApply(random);
        } else if (action < 89) {
            replica.vote();
        } else if (action < 93) {
            replica.checkpoint();
        } else if (action < 95) {
            replica.read();
        } else if (action < 98) {
            wal.poll();
        } else {
            // The process ends, with or without the power.
            disk = action == 98 ? disk : CrashStates.anyOf(disk, crashes).disk();
            wal = start();
        }
        if (found != null) {
            throw found;
        }
    }

    private static void runAll(Queue<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** Records a violation instead of throwing it, because the log would treat the exception as a disk failure. */
    private void check(Supplier<String> operation, CrashImage image) {
        if (found != null) {
            return;
        }
        states++;
        try {
            WriteAheadLog recovered = open(image.disk(), Runnable::run, Runnable::run);
            for (PartitionHistory history : histories) {
                WalReplica.open(history, image.disk(), recovered).checkSegments();
            }
        } catch (IOException | RuntimeException failure) {
            found = new Violation(failure + ", after " + operation.get() + "\n  disk: " + image.describe(), failure);
        }
    }
}
