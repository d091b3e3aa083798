package io.flotilla.cli.produce;

import io.flotilla.cli.output.Json;
import io.flotilla.cli.output.OutputFormat;
import io.flotilla.cli.output.Printer;
import io.flotilla.cli.output.RecordView;
import io.flotilla.cli.output.View;
import io.flotilla.client.RecordMetadata;
import io.flotilla.client.TopicPartition;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Prints the partitions and offsets of produced records: one line per record for {@code -o name}, {@code -o jsonl} and
 * {@code --verbose}, one document at the end for {@code -o json}, and nothing for a plain table.
 *
 * <p>Threading: confined to one thread.
 */
final class AcknowledgementPrinter {
    private final PrintStream out;
    private final OutputFormat format;
    private final boolean printsEach;
    private final String topic;
    private final SortedMap<TopicPartition, Appended> appended = new TreeMap<>();

    /** The records appended to one partition. */
    private record Appended(long records, long firstOffset, long lastOffset) {
        Appended and(Appended later) {
            return new Appended(records + later.records, firstOffset, later.lastOffset);
        }
    }

    AcknowledgementPrinter(PrintStream out, OutputFormat format, boolean verbose, String topic) {
        this.out = out;
        this.format = format;
        this.printsEach = verbose || format == OutputFormat.NAME || format == OutputFormat.JSONL;
        this.topic = topic;
    }

    /** Whether each acknowledgement is printed as it arrives. */
    boolean printsEach() {
        return printsEach && format != OutputFormat.JSON;
    }

    void accept(RecordMetadata acknowledged) {
        accept(acknowledged.partition(), acknowledged.offset(), acknowledged);
    }

    /** Takes the records of a conditional append, of which only the offsets are known. */
    void acceptRange(TopicPartition partition, long firstOffset, long endOffset) {
        for (long offset = firstOffset; offset < endOffset; offset++) {
            accept(partition, offset, null);
        }
    }

    private void accept(TopicPartition partition, long offset, @Nullable RecordMetadata metadata) {
        appended.merge(partition, new Appended(1, offset, offset), Appended::and);
        if (printsEach()) {
            out.print(
                    format == OutputFormat.JSONL
                            ? Json.compact(fieldsOf(partition, offset, metadata))
                            : RecordView.nameOf(partition.topic(), partition.partition(), offset));
            out.print('\n');
        }
    }

    void flush() {
        out.flush();
    }

    /**
     * Prints the output that follows the last acknowledgement.
     *
     * @param endOffset the partition's, after a conditional append or its rejection
     */
    void end(OptionalLong endOffset) {
        if (format == OutputFormat.JSON) {
            View<Map<TopicPartition, Appended>> view =
                    View.plain("Produced", all -> topic, all -> fieldsOf(all, endOffset), List.of());
            new Printer(out, format).show(view, appended);
        }
        out.flush();
    }

    private static Map<String, Object> fieldsOf(
            TopicPartition partition, long offset, @Nullable RecordMetadata metadata) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topic", partition.topic());
        fields.put("partition", partition.partition());
        fields.put("offset", offset);
        if (metadata != null) {
            fields.put("timestamp", Instant.ofEpochMilli(metadata.timestampMillis()));
            fields.put("leaderEpoch", metadata.leaderEpoch());
            fields.put("duplicate", metadata.duplicate());
        }
        return fields;
    }

    private Map<String, Object> fieldsOf(Map<TopicPartition, Appended> all, OptionalLong endOffset) {
        List<Map<String, Object>> partitions = new ArrayList<>();
        all.forEach((partition, part) -> {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("partition", partition.partition());
            fields.put("records", part.records());
            fields.put("firstOffset", part.firstOffset());
            fields.put("lastOffset", part.lastOffset());
            partitions.add(fields);
        });
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topic", topic);
        fields.put("records", all.values().stream().mapToLong(Appended::records).sum());
        fields.put("partitions", partitions);
        endOffset.ifPresent(offset -> fields.put("endOffset", offset));
        return fields;
    }
}
