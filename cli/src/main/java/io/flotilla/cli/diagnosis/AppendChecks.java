package io.flotilla.cli.diagnosis;

import io.flotilla.client.BrokerReport;
import io.flotilla.client.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds topics whose producers get nothing but rejections. */
final class AppendChecks {
    /** So many rejections in a row are a problem at once, and fewer when they span the time after which things count as stuck. */
    private static final int MANY = 10;

    private static final int FEW = 3;

    private AppendChecks() {}

    static List<Finding> of(ClusterSample sample, Duration stuckAfter) {
        Map<String, List<BrokerReport.RejectedAppends>> byTopic = sample.reports()
                .flatMap(report -> report.rejectedAppends().stream())
                .collect(Collectors.groupingBy(BrokerReport.RejectedAppends::topic, TreeMap::new, Collectors.toList()));
        List<Finding> findings = new ArrayList<>();
        byTopic.forEach((topic, series) -> {
            long count = series.stream()
                    .mapToLong(BrokerReport.RejectedAppends::count)
                    .sum();
            if (count >= MANY
                    || (count >= FEW
                            && series.stream().anyMatch(each -> each.duration().compareTo(stuckAfter) >= 0))) {
                findings.add(rejected(topic, count, series.get(0).reason()));
            }
        });
        return findings;
    }

    private static Finding rejected(String topic, long count, String reason) {
        return new Finding(
                Cause.APPENDS_REJECTED,
                Subject.CLUSTER.in(new TopicPartition(topic, 0)),
                "Topic " + topic + " rejects the records that are sent to it.",
                List.of(Phrases.count(count, "append") + " in a row failed.", "The reason was: " + reason),
                "Correct the producer, or the topic's setting that the reason names.",
                "flotilla topic show " + topic);
    }
}
