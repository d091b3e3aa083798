package io.flotilla.simulation.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.replica.SteppedReplica;
import io.flotilla.raftlog.partition.replica.SteppedStorage;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Sideloader;
import io.flotilla.simulation.disk.SimulatedDisk;
import io.flotilla.simulation.disk.SyncRule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A replica in the write-ahead log syncs its segment before its checkpoint has much to write. */
class BackgroundSyncTest {
    private static final PartitionId ID = new PartitionId(new UUID(1, 1), 0);

    @Test
    void shouldSyncASegmentOnceForEachMebibyte() throws IOException {
        List<String> synced = new ArrayList<>();
        SimulatedDisk disk = new SimulatedDisk((name, _) -> {
            synced.add(name);
            return SyncRule.Outcome.DONE;
        });
        SteppedStorage storage = SteppedStorage.open(disk.fileSystem().getPath("/partitions"));
        storage.create(ID, PartitionSettings.DEFAULT, SimulatedIndex.empty());
        try (SteppedReplica replica = storage.sideloadingReplica(ID, SimulatedIndex.empty())) {
            replica.sideloader().orElseThrow().attach(new WithoutPointers());
            replica.open();
            synced.clear();

            for (int index = 0; index < 25; index++) {
                replica.apply(new LogPosition(1, index), entryOf(100_000));
                replica.runRepeated();
            }

            assertThat(synced).containsExactly("00000000000000000000.log", "00000000000000000000.log");
        }
    }

    private static ByteBuffer entryOf(int bytes) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, 2 * bytes);
        assertThat(batch.tryAppend(1, null, new byte[bytes], List.of())).isTrue();
        return ID.entries().append(1, 1, List.of(batch.build(RecordBatch.NO_PRODUCER, (short) -1, -1)));
    }

    private static final class WithoutPointers implements Sideloader.Log {
        @Override
        public Optional<ByteBuffer> pointerAt(long index) {
            return Optional.empty();
        }

        @Override
        public List<ByteBuffer> pointersAfter(long index) {
            return List.of();
        }

        @Override
        public void inlineFrom(long index) {}

        @Override
        public void checkpointed(long index) {}
    }
}
