package io.flotilla.raftlog.partition.replica;

import static io.flotilla.raftlog.partition.replica.StorageCluster.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers' storage on real consensus. */
class ReplicatedPartitionTest {
    @Test
    void shouldKeepReplicasEqualByteByByteWhenLeadersGoAndComeBackAndRecordsAreTrimmed(@TempDir Path directory)
            throws IOException {
        try (StorageCluster cluster = new StorageCluster(directory)) {
            List<Long> offsets = new ArrayList<>();
            for (int round = 0; round < 3; round++) {
                offsets.addAll(cluster.append(offsets.size(), 40));
                int stopped = cluster.leader();
                cluster.stop(stopped);
                offsets.addAll(cluster.append(offsets.size(), 20));
                cluster.onLeader(replica -> replica.advanceLogStart(offsets.size() - 55L));
                cluster.start(stopped);
            }

            assertThat(offsets).isSorted().doesNotHaveDuplicates().hasSize(180).endsWith(179L);
            cluster.awaitEqual(180);
            for (int node : List.of(1, 2, 3)) {
                waiting().until(() -> cluster.broker(node).partition().logStartOffset() == 125);
            }
            for (int node : List.of(1, 2, 3)) {
                cluster.stop(node); // so that each deletes what was trimmed
            }
            assertThat(cluster.segmentsOf(1)).hasSizeGreaterThan(1).doesNotContainKey("00000000000000000000.log");
            cluster.assertEqualSegments();
        }
    }
}
