package io.flotilla.mirror;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.View;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.TopicSummary;
import io.flotilla.mirror.compare.PartitionComparer;
import io.flotilla.mirror.source.Futures;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.mirror.source.SourceTopic;
import io.flotilla.mirror.sync.SettingRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "verify",
        description =
                "Compare every record of mirror topics with the source: offset, key, value, headers and timestamp. Exits with 1 if"
                        + " one differs.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla mirror verify --from kafka-1:9092", "  flotilla mirror verify --from kafka-1:9092 orders"
        })
final class MirrorVerify extends SourceCommand {
    private static final View<Verified> VERIFIED = View.plain(
            "VerifiedTopic",
            Verified::topic,
            MirrorVerify::fields,
            List.of(
                    Column.text("TOPIC", Verified::topic),
                    Column.number("PARTITIONS", Verified::partitionCount),
                    Column.number("RECORDS", Verified::recordCount),
                    Column.number("NOT-COPIED-YET", Verified::uncopiedOffsets),
                    Column.text("RESULT", verified -> verified.differences.isEmpty() ? "equal" : "DIFFERENT")));

    @Parameters(paramLabel = "TOPIC", description = "The default is all mirror topics.")
    private List<String> names = new ArrayList<>();

    /** @param differences the first one of each partition that has any */
    private record Verified(
            String topic, int partitionCount, long recordCount, long uncopiedOffsets, List<String> differences) {}

    MirrorVerify(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "verify the mirror topics";
    }

    @Override
    protected ExitCode run(SourceCluster source, ClusterClient target) {
        List<SourceTopic> topics = sourcesOf(source, mirrorTopics(target, names));
        if (topics.isEmpty()) {
            throw failed("there are no mirror topics", "`flotilla mirror run` creates them", ExitCode.NOT_FOUND);
        }
        var settings = source.settings(topics.stream().map(SourceTopic::name).toList());
        Map<String, Integer> partitionCounts = target.admin().listTopics().stream()
                .collect(Collectors.toMap(TopicSummary::name, TopicSummary::partitionCount));
        List<Verified> results = new ArrayList<>();
        try (PartitionComparer comparer =
                new PartitionComparer(source, target.mirrorWriter(), PartitionComparer.KEYS_MAX)) {
            for (SourceTopic topic : topics) {
                terminal().err().println("comparing " + topic.name());
                boolean compacted = SettingRules.tombstoneRetention(
                                Futures.await(Objects.requireNonNull(settings.get(topic.name()))))
                        .isPresent();
                results.add(verify(comparer, topic, partitionCounts.getOrDefault(topic.name(), 0), compacted));
            }
        }
        printer().list(VERIFIED, results);
        results.forEach(result -> result.differences.forEach(this::warn));
        return results.stream().allMatch(result -> result.differences.isEmpty()) ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Verified verify(
            PartitionComparer comparer, SourceTopic topic, int partitionCount, boolean compacted) {
        List<String> differences = new ArrayList<>();
        if (partitionCount != topic.partitionCount()) {
            differences.add(topic.name() + " has " + partitionCount + " partitions here, and " + topic.partitionCount()
                    + " in the source");
        }
        long records = 0;
        long uncopied = 0;
        for (TopicPartition partition :
                topic.partitions().subList(0, Math.min(partitionCount, topic.partitionCount()))) {
            PartitionComparer.Result result = comparer.compare(partition, compacted, Long.MAX_VALUE, List.of());
            records += result.recordCount();
            uncopied += result.uncopiedOffsets();
            result.difference().ifPresent(difference -> differences.add(partition + ": " + difference));
        }
        return new Verified(topic.name(), partitionCount, records, uncopied, differences);
    }

    private static Map<String, Object> fields(Verified verified) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", verified.topic);
        fields.put("partitionCount", verified.partitionCount);
        fields.put("recordCount", verified.recordCount);
        fields.put("uncopiedRecords", verified.uncopiedOffsets);
        fields.put("differences", verified.differences);
        return fields;
    }
}
