package io.flotilla.broker.grpc.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.Job;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.protocol.v1.RecoverableReplica;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which replicas a recovery does not count towards a majority. */
final class PartitionRecoveryTest {
    private static final PeerId ONE = new PeerId("1-d1");
    private static final PeerId TWO = new PeerId("2-d2");
    private static final PeerId THREE = new PeerId("3-d3");

    private PartitionAssignment assignment = PartitionAssignment.leaderless(0, List.of(ONE, TWO, THREE));

    @Test
    void shouldGiveUpAnEmptyReplicaIfAnotherHasEntries() {
        assertThat(lost(List.of(), empty(1).setLastIndex(0), empty(2).setUnknownBecause("no response"), empty(3)))
                .containsExactly(THREE);
    }

    @Test
    void shouldGiveUpNothingIfAllOpenReplicasAreEmptyBecauseTheyCanElectALeader() {
        assertThat(lost(List.of(), empty(1), empty(2).setLastIndex(0).setUnknownBecause("no response"), empty(3)))
                .isEmpty();
    }

    @Test
    void shouldGiveUpEmptyReplicasOfAPartitionThatHasHadALeader() {
        assignment = assignment.ledBy(2, 1);

        assertThat(lost(List.of(), empty(1), empty(2).setUnknownBecause("no response"), empty(3)))
                .containsExactly(ONE, THREE);
    }

    @Test
    void shouldNotGiveUpAReplicaThatHasRecords() {
        assertThat(lost(List.of(), empty(1).setLastIndex(9), empty(2).setHighWatermark(5), empty(3)))
                .containsExactly(THREE);
    }

    @Test
    void shouldGiveUpAFailedReplicaOnlyIfItCountsAsClosed() {
        RecoverableReplica.Builder[] replicas = {empty(1).setLastIndex(9), empty(2).setFailure("I/O error"), empty(3)};

        assertThat(lost(List.of(TWO), replicas)).containsExactly(TWO, THREE);
        assertThat(lost(List.of(), replicas)).containsExactly(THREE);
    }

    private static RecoverableReplica.Builder empty(int brokerId) {
        return RecoverableReplica.newBuilder().setBrokerId(brokerId).setLastIndex(-1);
    }

    private List<PeerId> lost(List<PeerId> closed, RecoverableReplica.Builder... replicas) {
        Job.Recover job =
                new Job.Recover(new PartitionId(new UUID(1, 1), 0), ONE, List.of(TWO, THREE), 1, closed, false);
        return PartitionRecovery.withEmptyLogsAsLost(
                        job,
                        assignment,
                        Stream.of(replicas)
                                .map(RecoverableReplica.Builder::build)
                                .toList())
                .closed();
    }
}
