package io.flotilla.cli.topic;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --partitions} option: the partition count of a topic. */
final class PartitionCountOption {

    @Option(
            names = "--partitions",
            paramLabel = "COUNT",
            description = "The total number of partitions, 1 to 10000. A new topic uses the cluster's default if this"
                    + " is omitted.")
    private @Nullable Integer partitions;

    /** Hidden from help, because {@code -p} selects a single partition in other commands. */
    @Option(names = "-p", hidden = true, paramLabel = "COUNT", description = "The same as --partitions.")
    private @Nullable Integer shortForm;

    /** Returns empty if the option was not given. */
    OptionalInt count() {
        Integer count = partitions == null ? shortForm : partitions;
        return count == null ? OptionalInt.empty() : OptionalInt.of(count);
    }
}
