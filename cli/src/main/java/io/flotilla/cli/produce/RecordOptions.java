package io.flotilla.cli.produce;

import io.flotilla.cli.argument.PartitionNumberConverter;
import io.flotilla.cli.input.InputFormat;
import io.flotilla.cli.input.RecordLine;
import io.flotilla.client.ProducerRecord;
import io.flotilla.protocol.record.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code produce} that choose each record's partition and add to its headers. */
final class RecordOptions {
    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            converter = PartitionNumberConverter.class,
            description = "Write to this partition (default: partition by key, and spread records that have no key).")
    private @Nullable Integer partition;

    @Option(
            names = "--keep-partitions",
            description = "With --input-format jsonl, write each record to the partition that its line names.")
    private boolean keepPartitions;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "KEY=VALUE",
            description = "Add this header to every record; may be repeated. Without =, its value is null.")
    private List<String> headers = new ArrayList<>();

    /** @throws IllegalArgumentException naming the invalid option */
    void check(InputFormat format) {
        if (keepPartitions && (!format.isJson() || partition != null)) {
            throw new IllegalArgumentException(
                    "--keep-partitions needs --input-format jsonl, and excludes --partition");
        }
    }

    /** Returns the value of {@code --partition}. */
    OptionalInt partition() {
        return partition == null ? OptionalInt.empty() : OptionalInt.of(partition);
    }

    /** Returns the function that makes a record of each line. */
    Function<RecordLine, ProducerRecord> recordsOf(String topic) {
        List<RecordHeader> added = headers.stream().map(RecordOptions::header).toList();
        OptionalInt chosen = partition();
        return line -> new ProducerRecord(
                topic,
                keepPartitions ? line.partition() : chosen,
                line.key(),
                line.value(),
                line.headers().isEmpty()
                        ? added
                        : Stream.concat(line.headers().stream(), added.stream()).toList(),
                line.timestampMillis());
    }

    private static RecordHeader header(String text) {
        String[] parts = text.split("=", 2);
        return new RecordHeader(parts[0], parts.length == 1 ? null : parts[1].getBytes(StandardCharsets.UTF_8));
    }
}
