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
    private static final PartitionAssignment UNLED = PartitionAssignment.leaderless(0, List.of(PeerId.of(1, "d")));

    private final List<Topic> asked = new ArrayList<>();
    private long nowNanos;
    private final ReplicaReportCache recent = new ReplicaReportCache(
            (image, topics, timeout) -> {
                asked.addAll(topics);
                return CompletableFuture.completedFuture(new ReplicaReports(Map.of(), Set.of(1)));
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
        assertThat(reportsOf(topic(1, UNLED))).containsEntry("t1", ReplicaReports.NONE);
    }

    @Test
    void shouldKeepOnlyTheTopicsOfTheLastSecond() {
        for (int number = 0; number < 1_000; number++) {
            nowNanos += ReplicaReportCache.AGE_MAX.toNanos() / 10;
            reportsOf(topic(number, UNLED));
        }

        assertThat(recent.size()).isEqualTo(10);
    }
}
