package io.flotilla.simulation.storage;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.replica.SteppedReplica;
import io.flotilla.raftlog.partition.replica.SteppedStorage;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.simulation.disk.CrashImage;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.PowerCut;
import io.flotilla.simulation.disk.SimulatedDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives one replica with commands derived from a seed, and checks the possible crash states after each operation on
 * its disk and index. These points are numbered, and a number identifies the same point as long as the seed and the
 * code are unchanged.
 */
final class StorageSimulation {
    private static final PartitionId ID = new PartitionId(new UUID(7, 7), 3);
    private static final int SEGMENT_BYTES_MAX = 64 << 10;
    private static final StorageSettings SETTINGS =
            StorageSettings.DEFAULT.withCheckpointEvery(64 << 10, Duration.ofSeconds(30));
    /** A replica is deleted and recreated when its log has this many entries, so that recoveries stay short. */
    private static final int ENTRIES_MAX = 60;

    private static final long MOMENT_SPREAD = 0x9E3779B97F4A7C15L;

    private final long seed;
    private final Plan plan;
    private final Machine machine;
    private final SplittableRandom random;
    private final BatchGenerator batches;
    private SimulatedDisk disk;
    private SimulatedIndex index = SimulatedIndex.empty();
    private ModelRaftLog raft = new ModelRaftLog(ID, SEGMENT_BYTES_MAX);
    private DurabilityContract durabilityContract =
            new DurabilityContract(DurabilityContract.Presence.ABSENT, false, -1, -1, raft);
    private @Nullable SteppedStorage storage;
    private @Nullable SteppedReplica replica;
    private String command = "start";
    private long applied = -1;
    private long term = 1;
    private long nanos;
    private long moment;
    private long states;
    private int operationsUntilPowerCut = Integer.MAX_VALUE;
    private @Nullable Violation found;

    /**
     * The extent of a run.
     *
     * @param commands the number of commands
     * @param limits the limits on the crash states at each point
     * @param only the only point at which to check crash states, or -1 for all
     */
    record Plan(int commands, CrashStates.Limits limits, long only) {}

    private StorageSimulation(long seed, Plan plan, Machine machine) {
        this.seed = seed;
        this.plan = plan;
        this.machine = machine;
        this.random = new SplittableRandom(seed);
        this.batches = new BatchGenerator(random.split());
        this.disk = new SimulatedDisk(machine.syncRule());
        observe();
    }

    /**
     * Runs a simulation and returns the number of crash states from which the storage recovered.
     *
     * @throws Violation if a recovery fails; the message explains how to reproduce it
     */
    static long run(long seed, Plan plan, Machine machine) {
        StorageSimulation simulation = new StorageSimulation(seed, plan, machine);
        for (int left = plan.commands(); left > 0; left--) {
            simulation.step();
        }
        return simulation.states;
    }

    private void observe() {
        disk.observe(this::operated);
        index.observe(this::operated);
    }

    // ---- Commands ---------------------------------------------------------------------------------------------------

    private void step() {
        try {
            SteppedStorage opened = storage;
            if (opened == null) {
                command = "start";
                start();
            } else if (replica == null) {
                command = "create";
                create(opened);
            } else if (raft.lastIndex() >= ENTRIES_MAX) {
                command = "delete";
                delete(opened, replica);
            } else {
                runRandomCommand(replica);
            }
        } catch (PowerCut cut) {
            goOnAfterPowerCut();
        } catch (IOException | RuntimeException failure) { // thrown or wrapped by the storage
            if (operationsUntilPowerCut >= 0 && found == null) {
                found = violation(new Violation("failed though no power was cut: " + failure, failure), "");
            }
            goOnAfterPowerCut();
        }
        if (found != null) {
            throw found;
        }
    }

    private void runRandomCommand(SteppedReplica live) throws IOException {
        int what = random.nextInt(100);
        if (what < 52) {
            command = "apply";
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                apply(live, raft.commit(term, batches.nextMillis(), batches.next()));
            }
        } else if (what < 56) {
            command = "advance the log start";
            apply(live, raft.commitLogStart(term, batches.nextMillis(), nextLogStart()));
        } else if (what < 62) {
            command = "apply an entry of the group";
            term += random.nextInt(2);
            apply(live, raft.commit(term));
        } else if (what < 74) {
            command = "flush";
            live.runRepeated();
        } else if (what < 79) {
            command = "flush after a while";
            nanos += Duration.ofMinutes(1).toNanos();
            live.runRepeated();
        } else if (what < 87) {
            command = "checkpoint";
            noteDurable(live.checkpoint());
            live.runQueued();
            noteDurable(live.checkpoint());
        } else if (what < 92) {
            command = "close";
            live.close();
            noteDurable(raft.positionAt(applied));
            replica = null;
            storage = null;
        } else if (what < 94) {
            command = "delete";
            delete(opened(), live);
        } else {
            operationsUntilPowerCut = random.nextInt(12);
        }
    }

    /**
     * Picks a new log start offset: usually among the older records, sometimes the log end offset or an invalid one.
     */
    private long nextLogStart() {
        long start = raft.reference().startOffset();
        long end = raft.reference().endOffset();
        return switch (random.nextInt(6)) {
            case 0 -> end;
            case 1 -> end + random.nextInt(20);
            case 2 -> random.nextLong(start + 1);
            default -> start + random.nextLong((end - start) / 2 + 1);
        };
    }

    private SteppedStorage opened() {
        if (storage == null) {
            throw new IllegalStateException("the storage is not open");
        }
        return storage;
    }

    private void start() throws IOException {
        SteppedStorage opened = SteppedStorage.open(RecoveryChecker.rootOf(disk));
        storage = opened;
        boolean present = opened.replicas().contains(ID);
        if (durabilityContract.presence()
                != (present ? DurabilityContract.Presence.PRESENT : DurabilityContract.Presence.ABSENT)) {
            if (durabilityContract.presence() != DurabilityContract.Presence.EITHER) {
                throw new Violation("the replica is " + durabilityContract.presence() + " and found " + present);
            }
            setContract(
                    present ? DurabilityContract.Presence.PRESENT : DurabilityContract.Presence.ABSENT,
                    present && opened.hasJoined(ID));
        }
        if (present) {
            if (!durabilityContract.joined()) {
                opened.markJoined(ID);
                setContract(DurabilityContract.Presence.PRESENT, true);
            }
            LongSupplier clock = () -> nanos;
            SteppedReplica found = opened.replica(ID, machine.indexSeen(index), SETTINGS, clock);
            LogPosition position = found.open();
            replica = found;
            noteDurable(position);
            for (applied = machine.replayFrom(position) - 1; applied < raft.lastIndex(); ) {
                apply(found, raft.entry(Math.max(0, applied + 1)));
            }
        }
    }

    private void create(SteppedStorage opened) throws IOException {
        raft = new ModelRaftLog(ID, SEGMENT_BYTES_MAX);
        applied = -1;
        durabilityContract = new DurabilityContract(DurabilityContract.Presence.EITHER, false, -1, -1, raft);
        opened.create(
                ID, new PartitionSettings(SEGMENT_BYTES_MAX, BatchGenerator.BATCH_BYTES_MAX), machine.indexSeen(index));
        setContract(DurabilityContract.Presence.PRESENT, false);
        start();
    }

    private void delete(SteppedStorage opened, SteppedReplica deleted) throws IOException {
        durabilityContract = new DurabilityContract(
                DurabilityContract.Presence.EITHER,
                durabilityContract.joined(),
                durabilityContract.durable(),
                durabilityContract.committed(),
                raft);
        opened.markDeleted(ID);
        setContract(DurabilityContract.Presence.ABSENT, false);
        replica = null;
        deleted.close();
        opened.delete(ID, machine.indexSeen(index));
    }

    private void apply(SteppedReplica live, ModelRaftLog.Entry entry) throws IOException {
        long committed =
                Math.max(durabilityContract.committed(), entry.position().index());
        durabilityContract = new DurabilityContract(
                durabilityContract.presence(),
                durabilityContract.joined(),
                durabilityContract.durable(),
                committed,
                raft);
        if (entry.data() == null) {
            live.applied(entry.position());
        } else {
            raft.checkResult(entry.position().index(), live.apply(entry.position(), entry.data()));
        }
        applied = entry.position().index();
    }

    /** Records that the Raft log may be purged up to this position from now on. */
    private void noteDurable(LogPosition position) {
        if (position.index() > durabilityContract.durable()) {
            durabilityContract = new DurabilityContract(
                    durabilityContract.presence(),
                    durabilityContract.joined(),
                    position.index(),
                    durabilityContract.committed(),
                    raft);
            contractChanged();
        }
    }

    private void setContract(DurabilityContract.Presence presence, boolean joined) {
        durabilityContract = new DurabilityContract(
                presence, joined, durabilityContract.durable(), durabilityContract.committed(), raft);
        contractChanged();
    }

    private void goOnAfterPowerCut() {
        CrashImage image = CrashStates.anyOf(disk, random);
        disk = image.disk();
        index = index.afterPowerLoss(random.nextInt(index.unsynced() + 1));
        operationsUntilPowerCut = Integer.MAX_VALUE;
        replica = null;
        storage = null;
        observe();
    }

    // ---- Crash states -----------------------------------------------------------------------------------------------

    private void operated(Supplier<String> operation, boolean changed) {
        if (changed) {
            explore(operation, Scope.NEW);
        } else {
            explore(operation, Scope.FEW);
        }
        if (operationsUntilPowerCut-- <= 0) {
            throw new PowerCut();
        }
    }

    private void contractChanged() {
        explore(() -> "a promise", Scope.ALL);
    }

    private enum Scope {
        /** The states that the newest operation has made possible. */
        NEW,
        /** Two random states, because a sync makes no new states possible. */
        FEW,
        ALL
    }

    private void explore(Supplier<String> operation, Scope scope) {
        moment++;
        if (plan.only() >= 0 && plan.only() != moment) {
            return;
        }
        SplittableRandom chance = new SplittableRandom(seed ^ moment * MOMENT_SPREAD);
        switch (scope) {
            case NEW -> CrashStates.visitNew(disk, plan.limits(), chance, image -> check(operation, image, chance));
            case ALL -> CrashStates.visitAll(disk, plan.limits(), chance, image -> check(operation, image, chance));
            case FEW -> {
                check(operation, CrashStates.anyOf(disk, chance), chance);
                check(operation, CrashStates.anyOf(disk, chance), chance);
            }
        }
    }

    private void check(Supplier<String> operation, CrashImage image, SplittableRandom chance) {
        int survivors = indexSurvivors(chance);
        SimulatedIndex left = survivors < 0 ? SimulatedIndex.empty() : index.afterPowerLoss(survivors);
        try {
            new RecoveryChecker(ID, SETTINGS, machine, durabilityContract, chance).check(image.disk(), left);
        } catch (Violation violation) {
            String indexState =
                    survivors < 0 ? "empty" : survivors + " of " + index.unsynced() + " unsynced writes left";
            found = violation(
                    violation,
                    " after " + operation.get() + "\n  disk: " + image.describe() + "\n  index: " + indexState);
        }
        states++;
    }

    /**
     * Picks the number of unsynced index writes that survive, usually all or none, or -1 if the whole index is lost.
     */
    private int indexSurvivors(SplittableRandom chance) {
        return switch (chance.nextInt(8)) {
            case 0 -> -1;
            case 1, 2 -> 0;
            case 3, 4 -> chance.nextInt(index.unsynced() + 1);
            default -> index.unsynced();
        };
    }

    private Violation violation(Violation violation, String where) {
        return new Violation(
                "seed " + seed + " step " + moment + ": " + violation.getMessage() + "\n  during: " + command + where
                        + "\n  again: integration-tests/run crash-states --seed " + seed + " --step " + moment,
                violation);
    }
}
