package io.flotilla.broker.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.broker.health.ReplicaState;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataCommand.RegisterBroker;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.core.Transition;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LaggingReplicasTest {
    private static final Endpoint ANY = new Endpoint("host", 1);
    private static final List<Integer> ALL = List.of(2, 3);

    private MetadataImage image = MetadataImage.empty("c");
    private CompletableFuture<ReplicaReports> reports = CompletableFuture.completedFuture(ReplicaReports.NONE);
    private long nowNanos;
    private int asked;
    private final Topic topic;
    private final LaggingReplicas replicas = new LaggingReplicas(
            new ReplicaReportCache(
                    (known, topics, timeout) -> {
                        asked++;
                        return reports;
                    },
                    () -> nowNanos),
            () -> nowNanos);

    LaggingReplicasTest() {
        for (int id = 1; id <= 3; id++) {
            apply(new RegisterBroker(id, "d" + id, ANY, ANY, "", 0, 0, FeatureLevels.SUPPORTED, Optional.of(ANY)));
        }
        apply(new CreateTopic(UUID.randomUUID(), "orders", 1, 3, Map.of()));
        topic = image.topic("orders").orElseThrow();
    }

    private void apply(MetadataCommand command) {
        image = Transition.apply(image, command).image();
    }

    /** Runs the next check. Broker 1 leads, and the brokers from 1 on report these high watermarks. */
    private List<Integer> laggingWith(List<Integer> inSync, long... highWatermarks) {
        Map<Integer, Map<PartitionId, ReplicaState>> byBroker = new HashMap<>();
        for (int i = 0; i < highWatermarks.length; i++) {
            ReplicaState state = new ReplicaState(0, false, 1, Optional.of(1), true, 0, highWatermarks[i], inSync);
            byBroker.put(i + 1, Map.of(topic.partitionId(0), state));
        }
        reports = CompletableFuture.completedFuture(new ReplicaReports(byBroker, Set.of()));
        nowNanos += LaggingReplicas.INTERVAL.toNanos();
        return Stream.of(1, 2, 3)
                .filter(broker -> replicas.isLagging(image, topic, 0, broker))
                .toList();
    }

    @Test
    void shouldFindAFollowerOutsideTheIsr() {
        assertThat(laggingWith(List.of(2), 10, 10, 10)).containsExactly(3);
        assertThat(laggingWith(ALL, 10, 10, 10)).isEmpty();
    }

    @Test
    void shouldFindAFollowerThatIsStuckBehindOneRecordButNotOneThatTrails() {
        assertThat(laggingWith(ALL, 11, 10, 10)).isEmpty();
        assertThat(laggingWith(ALL, 20, 11, 10)).containsExactly(3);
        assertThat(laggingWith(ALL, 20, 20, 20)).isEmpty();
    }

    @Test
    void shouldNeitherWaitForSlowBrokersNorAskThemTwice() {
        reports = new CompletableFuture<>();

        for (int i = 0; i < 10; i++) {
            nowNanos += LaggingReplicas.INTERVAL.toNanos();
            assertThat(replicas.isLagging(image, topic, 0, 2)).isFalse();
        }

        assertThat(asked).isOne();
    }

    @Test
    void shouldKeepOnlyTheTopicsOfTheLastMinute() {
        for (int number = 0; number < 1_000; number++) {
            nowNanos += LaggingReplicas.AGE_MAX.toNanos() / 10;
            Topic another = new Topic(new UUID(0, number), "t" + number, 3, Map.of(), topic.partitions());
            assertThat(replicas.isLagging(image, another, 0, 2)).isEqualTo(replicas.isLagging(image, another, 0, 3));
        }

        assertThat(replicas.size()).isEqualTo(10);
    }
}
