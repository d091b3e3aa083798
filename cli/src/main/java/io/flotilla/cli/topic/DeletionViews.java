package io.flotilla.cli.topic;

import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.View;
import io.flotilla.client.Admin;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.Position;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.TopicSummary;
import io.flotilla.protocol.error.LogException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How the records that a command is about to delete are printed. */
final class DeletionViews {
    /** A range of a partition's records, from the log start offset up to the first offset that is kept. */
    record PartitionLoss(TopicPartition partition, long from, long to) {
        long records() {
            return Math.max(0, to - from);
        }
    }

    /**
     * A topic that is about to be deleted with all its records.
     *
     * @param records empty if a partition's leader did not respond
     * @param permanent whether the deletion cannot be undone
     */
    record TopicLoss(TopicSummary topic, OptionalLong records, boolean permanent) {}

    static final View<PartitionLoss> PARTITION = View.plain(
            "RecordsToDrop",
            loss -> loss.partition().toString(),
            DeletionViews::fields,
            List.of(
                    Column.text("TOPIC", loss -> loss.partition().topic()),
                    Column.number("PARTITION", loss -> loss.partition().partition()),
                    Column.number("FROM", PartitionLoss::from),
                    Column.number("TO", PartitionLoss::to),
                    Column.number("RECORDS", PartitionLoss::records)));

    static final View<TopicLoss> TOPIC = View.plain(
            "TopicToDelete",
            loss -> loss.topic().name(),
            DeletionViews::fields,
            List.of(
                    Column.text("NAME", loss -> loss.topic().name()),
                    Column.number("PARTITIONS", loss -> loss.topic().partitionCount()),
                    Column.numberIfKnown("RECORDS", TopicLoss::records),
                    Column.text("WAY-BACK", loss -> loss.permanent() ? "none" : "undelete"),
                    Column.text("ID", loss -> loss.topic().topicId())));

    private DeletionViews() {}

    private static Map<String, Object> fields(PartitionLoss loss) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topic", loss.partition().topic());
        fields.put("partition", loss.partition().partition());
        fields.put("from", loss.from());
        fields.put("to", loss.to());
        fields.put("records", loss.records());
        return fields;
    }

    @SuppressWarnings("NullAway") // the tree holds null for JSON's null
    private static Map<String, Object> fields(TopicLoss loss) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", loss.topic().name());
        fields.put("id", loss.topic().topicId());
        fields.put("partitionCount", loss.topic().partitionCount());
        fields.put("records", loss.records().isPresent() ? (Long) loss.records().getAsLong() : null);
        fields.put("forGood", loss.permanent());
        return fields;
    }

    /**
     * Returns the number of records in a topic, or empty if it is unknown, which must not prevent the deletion. Does
     * not query a partition that has no leader, because the request would block.
     */
    static OptionalLong recordsOf(Admin admin, TopicDescription topic) {
        if (topic.partitions().stream()
                .anyMatch(partition -> partition.leaderBrokerId().isEmpty())) {
            return OptionalLong.empty();
        }
        List<TopicPartition> partitions =
                topic.partitions().stream().map(PartitionDescription::partition).toList();
        try {
            return OptionalLong.of(
                    sum(admin, partitions, Position.end()) - sum(admin, partitions, Position.beginning()));
        } catch (LogException noLeader) {
            return OptionalLong.empty();
        }
    }

    static long offsetOf(Admin admin, TopicPartition partition, Position position) {
        return sum(admin, List.of(partition), position);
    }

    private static long sum(Admin admin, List<TopicPartition> partitions, Position position) {
        Map<TopicPartition, Position> positions =
                partitions.stream().collect(Collectors.toMap(Function.identity(), partition -> position));
        return admin.listOffsets(positions).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
