package io.flotilla.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.replica.SteppedReplica;
import io.flotilla.raftlog.partition.replica.SteppedStorage;
import io.flotilla.simulation.disk.CrashImage;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeletedReplicaTest {
    private static final PartitionId ID = new PartitionId(new UUID(1, 1), 0);
    private static final CrashStates.Limits LIMITS = new CrashStates.Limits(12, 64);

    private final SimulatedDisk disk = new SimulatedDisk(SyncRule.HONEST);
    private final SimulatedIndex index = SimulatedIndex.empty();
    private int states;

    /** Once the mark of its deletion was lost before its checkpoint, and the replica was there again, without segments. */
    @Test
    void shouldStayDeletedThroughALossOfPowerInTheMiddle() throws IOException {
        SteppedStorage storage = SteppedStorage.open(RecoveryChecker.rootOf(disk));
        storage.create(ID, PartitionSettings.DEFAULT, index);
        try (SteppedReplica replica = storage.replica(ID, index, StorageSettings.DEFAULT, () -> 0)) {
            assertThat(replica.open().isNone()).isTrue();
            storage.markJoined(ID);
            storage.markDeleted(ID);
        }
        DurableFiles.createDirectory(storage.directoryOf(ID).resolve("incoming"));
        Files.createFile(storage.directoryOf(ID).resolve("incoming").resolve("fetched before"));

        disk.observe((operation, changed) ->
                CrashStates.visitAll(disk, LIMITS, new SplittableRandom(1), this::checkThatItIsGone));
        storage.delete(ID, index);

        assertThat(states).isGreaterThan(16);
        assertThat(storage.replicas()).isEmpty();
    }

    private void checkThatItIsGone(CrashImage image) {
        states++;
        try {
            assertThat(SteppedStorage.open(RecoveryChecker.rootOf(image.disk())).replicas())
                    .as(image.describe())
                    .isEmpty();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
