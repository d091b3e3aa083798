package io.flotilla.broker.observability;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.mirror.MirrorReports;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.protocol.v1.MirrorProgress;
import io.flotilla.protocol.v1.ReportMirrorRequest;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MirrorMetricsCollectorTest {
    private long nanos;

    private MirrorReports reportsAbout(List<String> mirrorTopics) {
        List<Topic> topics = mirrorTopics.stream()
                .map(name -> new Topic(
                        UUID.randomUUID(),
                        name,
                        1,
                        Map.of(TopicConfig.MIRROR_SOURCE.key(), "a".repeat(32)),
                        List.of(PartitionAssignment.leaderless(0, List.of(PeerId.of(1, "a"))))))
                .toList();
        MetadataImage image = MetadataImage.of("c", 5, 0, List.of(), topics);
        return new MirrorReports(() -> image, () -> nanos);
    }

    private static MirrorProgress.Builder progress(String topic, long lagSeconds) {
        return MirrorProgress.newBuilder()
                .setTopic(topic)
                .setLag(com.google.protobuf.Duration.newBuilder().setSeconds(lagSeconds));
    }

    private static List<String> scraped(MirrorReports reports) {
        try (BrokerMetrics metrics = BrokerMetrics.open()) {
            metrics.add(new MirrorMetricsCollector(reports)::collect);
            return metrics.scrape()
                    .lines()
                    .filter(line -> line.startsWith("flotilla_mirror_"))
                    .toList();
        }
    }

    @Test
    void shouldReportOnlyZerosWithoutMirrorTopics() {
        assertThat(scraped(reportsAbout(List.of()))).hasSize(7).allMatch(line -> line.endsWith(" 0.0"));
    }

    @Test
    void shouldReportNoLagForATopicWithoutAReport() {
        assertThat(scraped(reportsAbout(List.of("orders"))))
                .contains("flotilla_mirror_topics{state=\"unknown\"} 1.0")
                .filteredOn(line -> line.contains("orders"))
                .containsExactly("flotilla_mirror_report_age_seconds{topic=\"orders\"} 0.0");
    }

    @Test
    void shouldReportTheLastValuesAndAGrowingLagWhenReportsStop() {
        MirrorReports reports = reportsAbout(List.of("orders", "audit"));
        reports.add(ReportMirrorRequest.newBuilder()
                .addTopics(progress("orders", 2).setLagOffsets(70).setStoppedCount(3))
                .addTopics(progress("audit", 600).setCatchingUp(true))
                .addProblems("a topic cannot be created")
                .build());
        assertThat(scraped(reports))
                .contains(
                        "flotilla_mirror_topics{state=\"stopped\"} 1.0",
                        "flotilla_mirror_topics{state=\"catching_up\"} 1.0",
                        "flotilla_mirror_problems 1.0",
                        "flotilla_mirror_lag_seconds{topic=\"orders\"} 2.0",
                        "flotilla_mirror_catching_up{topic=\"orders\"} 0.0",
                        "flotilla_mirror_catching_up{topic=\"audit\"} 1.0");

        nanos += Duration.ofMillis(90_500).toNanos();

        assertThat(scraped(reports))
                .contains(
                        "flotilla_mirror_topics{state=\"not_running\"} 2.0",
                        "flotilla_mirror_problems 0.0",
                        "flotilla_mirror_report_age_seconds{topic=\"orders\"} 90.5",
                        "flotilla_mirror_lag_seconds{topic=\"orders\"} 92.5",
                        "flotilla_mirror_lag_records{topic=\"orders\"} 70.0",
                        "flotilla_mirror_stopped_partitions{topic=\"orders\"} 3.0");
    }

    @Test
    void shouldListTheWorstOfTenTimesTooManyTopics() {
        List<String> names = IntStream.range(0, 10 * MirrorMetricsCollector.TOPICS_MAX)
                .mapToObj("topic-%04d"::formatted)
                .toList();
        MirrorReports reports = reportsAbout(names);
        ReportMirrorRequest.Builder report = ReportMirrorRequest.newBuilder();
        names.forEach(name -> report.addTopics(
                progress(name, name.equals("topic-9998") ? 60 : 1).setStoppedCount(name.equals("topic-9999") ? 1 : 0)));
        reports.add(report.build());

        assertThat(scraped(reports))
                .contains(
                        "flotilla_mirror_topics{state=\"following\"} 9999.0",
                        "flotilla_mirror_topics_untold 9000.0",
                        "flotilla_mirror_stopped_partitions{topic=\"topic-9999\"} 1.0",
                        "flotilla_mirror_lag_seconds{topic=\"topic-9998\"} 60.0",
                        "flotilla_mirror_lag_seconds{topic=\"topic-0997\"} 1.0")
                .filteredOn(line -> line.contains("{topic="))
                .hasSize(5 * MirrorMetricsCollector.TOPICS_MAX);
    }
}
