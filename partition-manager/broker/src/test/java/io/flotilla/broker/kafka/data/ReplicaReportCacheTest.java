package io.flotilla.broker.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReplicaReportCacheTest {
    private static final MetadataImage IMAGE = MetadataImage.empty("c");
    private static final ReplicaReports REPORTED = new ReplicaReports(Map.of(2, Map.of()), Set.of());
    private static final PartitionAssignment UNLED = PartitionAssignment.leaderless(0, List.of(PeerId.of(1, "d")));

    private final List<Topic> asked = new ArrayList<>();
    private long nowNanos;
    private final ReplicaReportCache recent = new ReplicaReportCache(
            (image, topics, timeout) -> {
                asked.addAll(topics);
                return CompletableFuture.completedFuture(new ReplicaReports(REPORTED.byBroker(), Set.of(1)));
            },
            () -> nowNanos);

    private static Topic topic(int number, PartitionAssignment partition) {
        return new Topic(new UUID(0, number), "t" + number, 1, Map.of(), List.of(partition));
    }

    private Map<String, ReplicaReports> reportsOf(Topic... topics) {
        return recent.of(IMAGE, List.of(topics)).join();
    }

    @Test
    void shouldAskAgainOnlyForTopicsThatChangedOrExpired() {
        Topic stable = topic(1, UNLED);
        Topic before = topic(2, UNLED);
        Topic after = topic(2, UNLED.ledBy(1, 1));

        reportsOf(stable, before);
        reportsOf(stable, after);
        nowNanos += ReplicaReportCache.AGE_MAX.toNanos();
        reportsOf(stable);

        assertThat(asked).containsExactly(stable, before, after, stable);
    }

    @Test
    void shouldNotTakeASlowBrokerForDead() {
        assertThat(reportsOf(topic(1, UNLED))).containsEntry("t1", REPORTED);
    }

    @Test
    void shouldKeepOnlyTheTopicsOfTheLastSecond() {
        for (int number = 0; number < 1_000; number++) {
            nowNanos += ReplicaReportCache.AGE_MAX.toNanos() / 10;
            reportsOf(topic(number, UNLED));
        }

        assertThat(recent.size()).isEqualTo(10);
    }

    private static Topic wideTopic(int partitions, PartitionAssignment first) {
        List<PartitionAssignment> all = new ArrayList<>(List.of(first));
        for (int number = 1; number < partitions; number++) {
            all.add(PartitionAssignment.leaderless(number, UNLED.replicas()));
        }
        return new Topic(new UUID(0, 1), "wide", 1, Map.of(), all);
    }

    private ReplicaReports reportsOfPartition(Topic topic, int partition) {
        return recent.byPartition(IMAGE, List.of(topic))
                .join()
                .of(topic.name(), topic.partitions().get(partition));
    }

    @Test
    void shouldReuseALargeSurveyOnlyForUnchangedPartitions() {
        int count = ReplicaReportCache.LARGE_SURVEY_PARTITIONS;
        reportsOfPartition(wideTopic(count, UNLED), 0);

        Topic changed = wideTopic(count + 1, UNLED.ledBy(1, 1));

        assertThat(reportsOfPartition(changed, 0)).isEqualTo(ReplicaReports.NONE);
        assertThat(reportsOfPartition(changed, 1)).isEqualTo(REPORTED);
        assertThat(reportsOfPartition(changed, count)).isEqualTo(ReplicaReports.NONE);
        assertThat(asked).hasSize(1);
    }

    @Test
    void shouldRepeatASmallSurveyAfterAChange() {
        reportsOfPartition(topic(1, UNLED), 0);

        assertThat(reportsOfPartition(topic(1, UNLED.ledBy(1, 1)), 0)).isEqualTo(REPORTED);
    }

    @Test
    void shouldLimitTheReuseOfASurveyOfAnySize() {
        Topic topic = wideTopic(100_000, UNLED);
        reportsOfPartition(topic, 0);

        nowNanos += ReplicaReportCache.REUSE_MAX.toNanos() - 1;
        reportsOfPartition(topic, 0);
        assertThat(asked).hasSize(1);

        nowNanos++;
        reportsOfPartition(topic, 0);
        assertThat(asked).hasSize(2);
    }

    @Test
    void shouldNotReuseALargeSurveyForWholeTopics() {
        Topic topic = wideTopic(10_000, UNLED);
        reportsOf(topic);

        nowNanos += ReplicaReportCache.AGE_MAX.toNanos();
        reportsOf(topic);

        assertThat(asked).hasSize(2);
    }
}
