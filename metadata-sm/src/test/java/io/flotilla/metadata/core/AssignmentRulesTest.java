package io.flotilla.metadata.core;

import static io.flotilla.metadata.Fixtures.broker;
import static io.flotilla.metadata.Fixtures.brokerWithRoom;
import static io.flotilla.metadata.Fixtures.imageAfter;
import static io.flotilla.metadata.Fixtures.rejected;
import static io.flotilla.metadata.Fixtures.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.Job;
import io.flotilla.metadata.MetadataCommand.AssignTargets;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataCommand.FenceBroker;
import io.flotilla.metadata.MetadataCommand.StartOperation;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.TargetReplicas;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas that an operator places. */
class AssignmentRulesTest {
    private final MetadataImage cluster =
            imageAfter(broker(1), broker(2), brokerWithRoom(3, 2)).withFeatureLevel(5);

    /** @param assignments such as {@code 1 2|2 1} */
    private static CreateTopic placed(String assignments) {
        return topic("placed", 0, 0)
                .placedOn(Stream.of(assignments.split("\\|", -1))
                        .map(brokers -> Stream.of(brokers.split(" ", -1))
                                .filter(id -> !id.isEmpty())
                                .map(Integer::valueOf)
                                .toList())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"'', name 1 to 15", "1 1, each once", "1 9, each once", "1 2|1, name 2", "3|3|3, no capacity"})
    void shouldRejectAnInvalidAssignment(String assignments, String expected) {
        Outcome.Rejected rejection = rejected(cluster, placed(assignments));

        assertThat(rejection.message()).contains(expected);
        assertThat(rejection.details()).containsKey(AssignmentRules.DETAIL);
    }

    @Test
    void shouldNeedOneBrokerThatIsNotFenced() {
        MetadataImage fenced = imageAfter(
                cluster, new FenceBroker(2, cluster.broker(2).orElseThrow().directoryId(), 1));

        assertThat(rejected(fenced, placed("2")).message()).contains("all fenced");
        assertThat(imageAfter(fenced, placed("2 1")).topic("placed")).isPresent();
    }

    @Test
    void shouldNeedTheFifthLevel() {
        assertThat(rejected(imageAfter(broker(1)), placed("1")).message()).contains("flotilla cluster upgrade");
    }

    @Test
    void shouldReorderNoReplicasForAPinnedTopicUntilARebalance() {
        MetadataImage image = imageAfter(cluster, placed("1 2|1 2|1 2|1 2|1 2|1 2"), topic("spread", 3, 2));

        assertThat(ReassignmentPlanner.in(image).rebalancePreferredLeaders()).isEmpty();

        MetadataImage rebalancing = imageAfter(image, new StartOperation(new UUID(1, 1), new Job.Rebalance(), 1));
        assertThat(ReassignmentPlanner.in(rebalancing).rebalancePreferredLeaders())
                .isPresent();
    }

    @Test
    void shouldTakeTheReplicationFactorFromAReassignmentOfAllPartitions() {
        MetadataImage image = imageAfter(cluster, topic("t", 2, 1));
        Topic topic = image.topic("t").orElseThrow();
        List<PeerId> both = Stream.of(2, 1)
                .map(id -> cluster.broker(id).orElseThrow().peerId())
                .toList();

        MetadataImage half =
                imageAfter(image, new AssignTargets(List.of(new TargetReplicas(topic.partitionId(0), both)), true));
        MetadataImage whole =
                imageAfter(half, new AssignTargets(List.of(new TargetReplicas(topic.partitionId(1), both)), true));

        assertThat(half.topic("t").orElseThrow()).returns(true, Topic::pinned).returns(1, Topic::replicationFactor);
        assertThat(whole.topic("t").orElseThrow().replicationFactor()).isEqualTo(2);
    }
}
