package io.flotilla.simulation.storage;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.ratis.shared.SharedLog;
import io.flotilla.simulation.disk.CrashImage;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A seeded, single-threaded run of a shared Raft log with one busy, one slow and one almost idle member, with a power
 * cut after every disk operation.
 */
public final class SharedLogSimulation {
    private static final CrashStates.Limits LIMITS = new CrashStates.Limits(3, 3);

    /** At most this many entries fit in the files that the recycler keeps free. */
    private static final int UNWRITTEN_MAX = 3;

    private final SplittableRandom random;
    private final SplittableRandom crashes;
    private final List<ModelMember> members =
            IntStream.range(0, 3).mapToObj(ModelMember::new).toList();
    private final Queue<Runnable> writer = new ArrayDeque<>();
    private final Queue<Runnable> recycler = new ArrayDeque<>();
    private SimulatedDisk disk;
    private SharedLog shared;
    private @Nullable Violation found;
    private int unwritten;
    private long states;

    private SharedLogSimulation(long seed, SyncRule syncs) throws IOException {
        this.random = new SplittableRandom(seed);
        this.crashes = random.split();
        this.disk = new SimulatedDisk(syncs);
        for (ModelMember member : members) {
            DurableFiles.createDirectory(member.filesOn(disk).directory());
        }
        this.shared = start();
    }

    /**
     * Runs a simulation and returns the number of crash states tried.
     *
     * @throws Violation at the first state that violates a guarantee
     */
    public static long run(long seed, int steps, SyncRule syncs) {
        int step = 0;
        try {
            SharedLogSimulation simulation = new SharedLogSimulation(seed, syncs);
            for (; step < steps; step++) {
                simulation.step();
            }
            return simulation.states;
        } catch (IOException | Violation failure) {
            throw new Violation("shared log, seed " + seed + ", action " + step + ": " + failure.getMessage(), failure);
        }
    }

    private SharedLog start() throws IOException {
        disk.observe(
                (operation, changed) -> CrashStates.visitAll(disk, LIMITS, crashes, image -> check(operation, image)));
        recover(disk);
        SharedLog log = new SharedLog(
                directoryOn(disk),
                1,
                ModelMember.ENTRY_BYTES_MAX,
                new SharedLog.Threads(writer::add, recycler::add),
                nanos -> {});
        for (ModelMember member : members) {
            member.open(log, disk);
        }
        return log;
    }

    private void step() throws IOException {
        ModelMember member = members.get(random.nextInt(4) > 0 ? 0 : random.nextInt(8) > 0 ? 1 : 2);
        int action = random.nextInt(400);
        if (action < 220) {
            member.append(random);
            unwritten++;
        } else if (action < 240) {
            member.replace(random);
            unwritten++;
        } else if (action < 340) {
            write();
        } else if (action < 350) {
            member.purge(random);
        } else if (action < 394) {
            runAll(recycler);
            member.read();
        } else if (action < 396) {
            member.skip(random);
        } else if (action < 399) {
            write();
            shared.settle(member.group());
            member.open(shared, disk);
        } else if (members.stream().noneMatch(ModelMember::isReplacing)) {
            losePower();
        }
        if (unwritten >= UNWRITTEN_MAX) {
            write();
        }
        if (found != null) {
            throw found;
        }
    }

    private void write() {
        runAll(recycler);
        runAll(writer);
        unwritten = 0;
    }

    private static void runAll(Queue<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void losePower() throws IOException {
        disk = CrashStates.anyOf(disk, crashes).disk();
        writer.clear();
        recycler.clear();
        shared = start();
    }

    /** Records a violation instead of throwing it, because the log would treat the exception as a disk failure. */
    private void check(Supplier<String> operation, CrashImage image) {
        states++;
        try {
            recover(image.disk());
            for (ModelMember member : members) {
                member.check(image.disk());
            }
        } catch (IOException | RuntimeException failure) {
            if (found == null) {
                found = new Violation(
                        failure.getMessage() + ", behind " + operation.get() + "\n  disk: " + image.describe(),
                        failure);
            }
        }
    }

    private void recover(SimulatedDisk on) throws IOException {
        SharedLog.recover(
                directoryOn(on),
                members.stream().map(member -> member.filesOn(on)).toList());
    }

    private static Path directoryOn(SimulatedDisk disk) {
        return disk.fileSystem().getPath("/shared");
    }
}
