package io.flotilla.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the objects on the heap before and after many partitions have been created, used and deleted. */
@Tag("long")
class DeletedPartitionsTest {
    private static final int PARTITIONS = 10;
    private static final int TOPICS = 10;
    private static final Pattern HISTOGRAM_LINE = Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +(\\S+)");

    /** These go with the next 32 MiB of the write-ahead log. */
    private static final Pattern BOUNDED = Pattern.compile(".*(wal.Slot|RoundWriter.Cached)");

    @Test
    void shouldKeepNoRaftObjectsOfDeletedPartitions() throws IOException, JMException {
        try (EmbeddedCluster cluster = EmbeddedCluster.startTemporary(3, Map.of());
                FlotillaClient client = FlotillaClient.connect(cluster.bootstrap())) {
            useAndDelete(client, "first");
            Map<String, Long> before = instances();

            for (int topic = 0; topic < TOPICS; topic++) {
                useAndDelete(client, "topic-" + topic);
            }

            await().atMost(Duration.ofSeconds(20))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> {
                        Map<String, Long> grown = instances();
                        grown.replaceAll((type, count) -> count - before.getOrDefault(type, 0L));
                        grown.values().removeIf(count -> count < TOPICS * PARTITIONS / 2);
                        assertThat(grown).isEmpty();
                    });
        }
    }

    private static void useAndDelete(FlotillaClient client, String topic) {
        client.admin().createTopic(NewTopic.of(topic, PARTITIONS, 3));
        try (Producer producer = client.producer()) {
            IntStream.range(0, PARTITIONS)
                    .mapToObj(number ->
                            producer.send(ProducerRecord.of(new TopicPartition(topic, number), null, new byte[1])))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        client.admin().deleteTopicNow(topic);
    }

    /** Returns the number of live objects of the Raft log module by class, after a full garbage collection. */
    private static Map<String, Long> instances() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return HISTOGRAM_LINE
                .matcher(histogram)
                .results()
                .filter(line -> line.group(2).matches("io.flotilla.raftlog.*")
                        && !BOUNDED.matcher(line.group(2)).matches())
                .collect(Collectors.toMap(
                        line -> line.group(2), line -> Long.parseLong(line.group(1)), Long::sum, TreeMap::new));
    }
}
