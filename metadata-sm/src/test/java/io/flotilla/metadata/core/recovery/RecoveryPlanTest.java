package io.flotilla.metadata.core.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.Fixtures;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.core.recovery.PartitionPlan.Action;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.Transaction;
import io.flotilla.metadata.transaction.TransactionState;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryPlanTest {
    private final MetadataImage image = Fixtures.imageAfter(
            Fixtures.broker(1),
            Fixtures.broker(2),
            Fixtures.broker(3),
            Fixtures.topic("orders", 1, 3),
            Fixtures.broker(4));
    private final PartitionId orders = image.topic("orders").orElseThrow().partitionId(0);

    private static PeerId peer(int id) {
        return PeerId.of(id, "dir_" + id);
    }

    private SurvivingReplica replica(int broker, long term, long index, Integer... voters) {
        return new SurvivingReplica(
                peer(broker),
                orders,
                0,
                true,
                new LogPosition(term, index),
                0,
                Stream.of(voters).map(RecoveryPlanTest::peer).toList());
    }

    private RecoveryPlan plan(SurvivingReplica... replicas) {
        return RecoveryPlan.of(image, Transactions.NONE, peer(1), Set.of(peer(1), peer(4)), List.of(replicas), 5);
    }

    private PartitionAssignment assignment(SurvivingReplica... replicas) {
        return plan(replicas).image().partition(orders).orElseThrow();
    }

    @Test
    void shouldLeaveAPartitionWithAMajorityUnchanged() {
        assertThat(image.partition(orders)).contains(assignment(replica(1, 1, 9, 1, 2, 3), replica(2, 1, 9, 1, 2, 3)));
    }

    @Test
    void shouldContinueFromTheMostUpToDateLog() {
        PartitionAssignment recovered = assignment(replica(1, 1, 90, 1, 2, 3, 4, 5), replica(4, 2, 9, 1, 2, 3, 4, 5));

        assertThat(recovered.survivor()).contains(peer(4));
        assertThat(recovered.incarnation()).isEqualTo(1_001);
        assertThat(recovered.leaderEpoch()).isEqualTo(1_002);
    }

    @Test
    void shouldFollowAMoveThatTheImageHasMissed() {
        PartitionAssignment kept = assignment(replica(1, 1, 9, 1, 2, 4), replica(4, 1, 9, 1, 2, 4));

        assertThat(kept.replicas()).containsExactly(peer(1), peer(2), peer(4));
        assertThat(kept.incarnation()).isZero();
    }

    @Test
    void shouldNotAbandonAClosedReplica() {
        var closed = new SurvivingReplica(peer(2), orders, 0, false, LogPosition.NONE, 0, List.of());

        assertThat(plan(replica(1, 1, 9, 1, 2, 3), closed).partitions())
                .map(PartitionPlan::action)
                .containsExactly(Action.LEAVE_OFFLINE);
    }

    @Test
    void shouldReportPartitionsWithoutReplicasAndReplicasWithoutPartitions() {
        var unknown = new SurvivingReplica(
                peer(1), new PartitionId(new UUID(7, 7), 0), 0, true, LogPosition.NONE, 0, List.of());

        assertThat(plan(unknown).partitions())
                .map(PartitionPlan::action)
                .containsExactly(Action.LEAVE_OFFLINE, Action.QUARANTINE);
    }

    @Test
    void shouldRestartTheGracePeriodOfADeletedTopic() {
        MetadataImage deleted = Fixtures.imageAfter(image, new MetadataCommand.DeleteTopic("orders", 100, 50));

        RecoveryPlan plan = RecoveryPlan.of(deleted, Transactions.NONE, peer(1), Set.of(peer(1)), List.of(), 900);

        assertThat(plan.image().deletedTopics().values())
                .map(DeletedTopic::purgeAtMillis)
                .containsExactly(950L);
    }

    @Test
    void shouldNotWaitForAReplicaThatHasYetToJoin() {
        var joining = new SurvivingReplica(peer(4), orders, 0, false, LogPosition.NONE, 0, List.of());

        assertThat(assignment(replica(1, 1, 9, 1, 2, 3), joining).survivor()).contains(peer(1));
    }

    @Test
    void shouldNotContinueFromAnEmptyLog() {
        assertThat(image.partition(orders)).contains(assignment(replica(1, 0, -1, 1, 2, 3)));
    }

    @Test
    void shouldFenceTheLostBrokers() {
        assertThat(plan().image().brokers().values())
                .map(broker -> broker.status().isFenced())
                .containsExactly(false, true, true, false);
    }

    @Test
    void shouldNotReuseProducerIdsOrEpochsOfLostEntries() {
        long lostUpTo = Fixtures.imageAfter(image, new MetadataCommand.AllocateProducerIds(1_000))
                .nextProducerId();
        Transactions before = Transactions.NONE
                .with(transaction("idle", TransactionState.COMPLETE_COMMIT))
                .with(transaction("open", TransactionState.ONGOING))
                .with(transaction("decided", TransactionState.PREPARE_COMMIT));

        RecoveryPlan plan = RecoveryPlan.of(image, before, peer(1), Set.of(peer(1)), List.of(), 5);

        assertThat(plan.transactions().all())
                .map(each ->
                        each.id() + " " + each.state() + " " + each.marker().producerId())
                .containsExactlyInAnyOrder("open PREPARE_ABORT 7", "decided PREPARE_COMMIT 7");
        assertThat(plan.transactions().all())
                .map(each -> each.producer().producerId())
                .doesNotHaveDuplicates()
                .allMatch(id -> id >= lostUpTo && id < plan.image().nextProducerId());
    }

    private Transaction transaction(String id, TransactionState state) {
        ProducerEpoch producer = new ProducerEpoch(7, (short) 0);
        return new Transaction(
                id,
                producer,
                ProducerEpoch.NONE,
                1_000,
                state,
                1,
                state.isPrepared() ? producer : ProducerEpoch.NONE,
                Set.of(orders),
                Map.of(),
                1,
                1);
    }
}
