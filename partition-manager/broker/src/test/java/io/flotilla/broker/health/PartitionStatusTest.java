package io.flotilla.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.BrokerStatus;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The metadata records broker 1 as the leader of epoch 5. */
class PartitionStatusTest {
    private static final ReplicaState STOPPED = new ReplicaState(0, true, 0, Optional.empty(), false, 0, 0, List.of());
    private static final ReplicaState CANDIDATE =
            new ReplicaState(0, false, 5, Optional.empty(), false, 10, 90, List.of());

    private final PartitionAssignment partition = PartitionAssignment.leaderless(
                    0, List.of(PeerId.of(1, "d"), PeerId.of(2, "d"), PeerId.of(3, "d")))
            .ledBy(1, 5);
    private final Topic topic = new Topic(new UUID(1, 1), "orders", 3, Map.of(), List.of(partition));
    private final Set<Integer> replacedDisks = new HashSet<>();

    private static ReplicaState knowing(int leader, long term, Integer... inSync) {
        return new ReplicaState(0, false, term, Optional.of(leader), true, 10, 100, List.of(inSync));
    }

    private PartitionStatus status(Map<Integer, ReplicaState> states, Integer... unreachable) {
        Endpoint address = new Endpoint("host", 1);
        List<BrokerRegistration> brokers = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new BrokerRegistration(
                        id,
                        replacedDisks.contains(id) ? "new" : "d",
                        address,
                        address,
                        "",
                        0,
                        0,
                        FeatureLevels.SUPPORTED,
                        BrokerStatus.IN_SERVICE))
                .toList();
        Map<Integer, Map<PartitionId, ReplicaState>> answers = new HashMap<>();
        states.forEach((broker, state) -> answers.put(broker, Map.of(topic.partitionId(0), state)));
        return PartitionStatus.of(
                MetadataImage.of("c", 1, 0, brokers, List.of(topic)),
                topic,
                partition,
                new ReplicaReports(answers, Set.of(unreachable)));
    }

    @Test
    void shouldKeepTheRecordedLeaderWhenItsBrokerDoesNotReport() {
        PartitionStatus status = status(Map.of(2, CANDIDATE));

        assertThat(status.leader()).contains(1);
        assertThat(status.inSync()).isEmpty();
    }

    @Test
    void shouldNameNoLeaderThatDeniesItOrIsUnreachable() {
        assertThat(List.of(
                        status(Map.of(1, CANDIDATE)),
                        status(Map.of(1, STOPPED, 2, knowing(1, 5))),
                        status(Map.of(2, CANDIDATE), 1)))
                .allSatisfy(status -> {
                    assertThat(status.leader()).isEmpty();
                    assertThat(status.inSync()).contains(List.of());
                    assertThat(status.leaderEpoch()).isEqualTo(5);
                });
    }

    @Test
    void shouldNameNoLeaderWhoseDiskOrMajorityWasReplaced() {
        replacedDisks.add(3);
        assertThat(status(Map.of()).leader()).contains(1);

        replacedDisks.add(2);
        assertThat(status(Map.of()).leader()).isEmpty();

        replacedDisks.clear();
        replacedDisks.add(1);
        assertThat(status(Map.of()).leader()).isEmpty();
    }

    @Test
    void shouldPreferTheLeaderOfTheNewestTerm() {
        PartitionStatus status = status(Map.of(1, knowing(1, 5, 2, 3), 2, knowing(2, 6, 3), 3, knowing(2, 6)));

        assertThat(status.leader()).contains(2);
        assertThat(status.leaderEpoch()).isEqualTo(6);
        assertThat(status.inSync()).contains(List.of(2, 3));
    }

    @Test
    void shouldCountOnlyFollowersThatAreOpenReachableAndVote() {
        ReplicaState leader = knowing(1, 5, 2, 3);

        assertThat(status(Map.of(1, leader)).inSync()).contains(List.of(1, 2, 3));
        assertThat(status(Map.of(1, leader, 2, STOPPED), 3).inSync()).contains(List.of(1));

        replacedDisks.add(3);
        assertThat(status(Map.of(1, leader, 3, knowing(1, 5))).inSync()).contains(List.of(1, 2));
    }

    @Test
    void shouldIgnoreAReplicaOfAnotherIncarnation() {
        PartitionStatus status =
                status(Map.of(1, new ReplicaState(1, false, 9, Optional.of(1), true, 0, 7, List.of())));

        assertThat(status.leader()).isEmpty();
        assertThat(status.highWatermark()).isEmpty();
        assertThat(status.closed()).containsExactly(1);
    }

    @Test
    void shouldReportOffsetsWithoutALeader() {
        PartitionStatus status = status(Map.of(1, STOPPED, 2, CANDIDATE));

        assertThat(status.logStartOffset()).hasValue(10);
        assertThat(status.highWatermark()).hasValue(90);
    }
}
