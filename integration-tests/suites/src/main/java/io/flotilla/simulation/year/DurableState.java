package io.flotilla.simulation.year;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The state that outlives the broker's process. The partitions are on a simulated disk. The index, the clock file and
 * the metadata snapshot are in a real directory, because they need native code, modification times and a second thread.
 */
final class DurableState {
    private final Path directory;
    private final Map<GroupId, SingleVoterLog> logs = new LinkedHashMap<>();
    private SimulatedDisk disk = new SimulatedDisk(SyncRule.HONEST);
    private long producerIds;

    DurableState(Path directory) {
        this.directory = directory;
    }

    Path directory() {
        return directory;
    }

    Path indexDirectory() {
        return directory.resolve("index");
    }

    Path storeDirectory() {
        return directory.resolve("store");
    }

    Path partitionsDirectory() {
        return disk.fileSystem().getPath("/partitions");
    }

    /** Starts the Raft group of a state, with an empty log if the group is new. */
    ReplicatedGroup lead(GroupId id, ReplicatedState state) throws IOException {
        SingleVoterLog log = logs.computeIfAbsent(id, SingleVoterLog::new);
        log.lead(state);
        return log;
    }

    void deleteLog(GroupId id) {
        logs.remove(id);
    }

    /** Asks every state for a checkpoint, and purges the entries that its previous one covers. */
    void purgeLogs() {
        logs.values().forEach(log -> log.checkpoint().join());
    }

    /** Loses or tears a random part of the partitions' writes that were not synced. */
    void cutPower(SplittableRandom random) {
        disk = CrashStates.anyOf(disk, random).disk();
    }

    long nextProducerId() {
        return ++producerIds;
    }
}
