package io.flotilla.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.BrokerAvailability;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.ClusterDescription;
import io.flotilla.client.NewTopic;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterHealthTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private static BrokerDescription broker(int id, BrokerAvailability availability) {
        return new BrokerDescription(
                id, new BrokerAddress("127.0.0.1", 9094), "", "d" + id, Instant.EPOCH, 1, 1, availability);
    }

    private static ClusterDescription cluster(List<Integer> voters, BrokerDescription... brokers) {
        return new ClusterDescription("c", OptionalInt.of(1), voters, 7, 1, List.of(brokers));
    }

    private static final ClusterDescription RUNNING =
            cluster(List.of(1, 2), broker(1, BrokerAvailability.IN_SERVICE), broker(2, BrokerAvailability.IN_SERVICE));

    private static BrokerStatus status(int id, ReplicaRole role, long applied) {
        return new BrokerStatus(id, "c", "1", List.of(new ReplicaDescription(PARTITION, role, 1, 0, 5, applied)));
    }

    /** One partition on both brokers. */
    private static List<TopicDescription> topic(OptionalInt leader) {
        return List.of(new TopicDescription("orders", "0", 2, Map.of(), List.of(partition(0, leader))));
    }

    private static PartitionDescription partition(int number, OptionalInt leader) {
        return new PartitionDescription(
                new TopicPartition("orders", number),
                List.of(1, 2),
                leader,
                1,
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    private static List<String> problems(ClusterDescription cluster, OptionalInt leader, BrokerStatus... statuses) {
        return new ClusterHealth(cluster, topic(leader), List.of(statuses)).problems();
    }

    private static final BrokerStatus LEADER = status(1, ReplicaRole.LEADER, 2_000);
    private static final BrokerStatus FOLLOWER = status(2, ReplicaRole.FOLLOWER, 1_000);

    @Test
    void shouldFindNothingWhereAllIsWell() {
        assertThat(problems(RUNNING, OptionalInt.of(1), LEADER, FOLLOWER)).isEmpty();
    }

    @Test
    void shouldNameBrokersThatAreNotInService() {
        var stopped = new BrokerAvailability(false, false, false, Optional.of(Instant.parse("2026-12-22T10:00:00Z")));
        ClusterDescription cluster =
                cluster(List.of(1, 2, 3), broker(1, BrokerAvailability.IN_SERVICE), broker(2, stopped));

        assertThat(problems(cluster, OptionalInt.of(1), LEADER))
                .containsExactly(
                        "broker 2 is fenced since 2026-12-22T10:00:00Z",
                        "broker 3, which votes in the metadata, has not joined",
                        "partitions under-replicated: 1 (orders-0)");
    }

    @Test
    void shouldFindReplicasThatAreMissingFailedOrBehind() {
        String found = "partitions under-replicated: 1 (orders-0)";

        assertThat(problems(RUNNING, OptionalInt.of(1), LEADER, status(2, ReplicaRole.FOLLOWER, 999)))
                .containsExactly(found);
        assertThat(problems(RUNNING, OptionalInt.of(1), LEADER, status(2, ReplicaRole.FAILED, 2_000)))
                .containsExactly(found);
        assertThat(problems(RUNNING, OptionalInt.of(1), LEADER, new BrokerStatus(2, "c", "1", List.of())))
                .containsExactly(found);
        assertThat(problems(RUNNING, OptionalInt.of(1), LEADER)).containsExactly("broker 2 does not respond", found);
    }

    @Test
    void shouldCountPartitionsWithoutALeaderAndNameSome() {
        List<PartitionDescription> partitions = new ArrayList<>(IntStream.range(0, 5)
                .mapToObj(number -> partition(number, OptionalInt.empty()))
                .toList());
        var topic = new TopicDescription("orders", "0", 2, Map.of(), partitions);

        assertThat(new ClusterHealth(RUNNING, List.of(topic), List.of(LEADER, FOLLOWER)).problems())
                .containsExactly("partitions without a leader: 5 (orders-0, orders-1, orders-2, …)");
    }

    @Test
    void shouldWaitUntilTheClusterIsHealthyAndShowIt() {
        var cluster = new MemoryCluster();
        cluster.createTopic(NewTopic.of("orders", 1, 1));

        var run = CommandRun.of(cluster, "cluster", "show", "--wait", "healthy", "-o", "name");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).isEqualTo("c1\n");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void shouldGiveUpInTimeAndSayWhatIsMissing() {
        var cluster = new MemoryCluster();
        cluster.createTopic(NewTopic.of("orders", 2, 1)); // its second partition has no leader

        for (String wait : List.of("healthy=1ms", "1ms")) {
            var run = CommandRun.of(cluster, "cluster", "show", "--wait", wait);

            assertThat(run.exitCode()).isEqualTo(7);
            assertThat(run.out()).isEmpty();
            assertThat(run.err())
                    .startsWith("not healthy: partitions without a leader: 1 (orders-1)\n")
                    .contains("error: the cluster is not healthy after 1 ms\n  why: partitions without a leader");
        }
        assertThat(CommandRun.of(cluster, "cluster", "show", "--wait", "helthy").exitCode())
                .isEqualTo(2);
    }

    @Test
    void shouldWaitForABrokerToAnswerAtAll() {
        var run = CommandRun.overNetwork("cluster", "show", "--wait", "healthy=1ms", "-b", "127.0.0.1:1");

        assertThat(run.exitCode()).isEqualTo(7);
        assertThat(run.err()).startsWith("not healthy: 127.0.0.1:1: ");
    }

    @Test
    void shouldNotBelieveInALeaderThatItsBrokerDenies() {
        assertThat(problems(
                        RUNNING,
                        OptionalInt.of(1),
                        status(1, ReplicaRole.CANDIDATE, 5),
                        status(2, ReplicaRole.FOLLOWER, -1)))
                .containsExactly("partitions without a leader: 1 (orders-0)");
    }

    @Test
    void shouldGoByTheInSyncReplicasWhereBrokersReportThem() {
        var partition = new PartitionDescription(
                PARTITION,
                List.of(1, 2),
                OptionalInt.of(1),
                1,
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of(),
                List.of(),
                Optional.of(List.of(1)));
        var topic = new TopicDescription("orders", "0", 2, Map.of(), List.of(partition));

        assertThat(new ClusterHealth(RUNNING, List.of(topic), List.of(LEADER, FOLLOWER)).problems())
                .containsExactly("partitions under-replicated: 1 (orders-0)");
    }
}
