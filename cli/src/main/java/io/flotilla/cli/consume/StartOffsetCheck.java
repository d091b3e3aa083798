package io.flotilla.cli.consume;

import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.Admin;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.Position;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.text.NumericTime;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Rejects a start offset that no partition has reached. Such a number was usually meant as a time: {@code 20261222} is
 * parsed as an offset, and so is a number of milliseconds since 1970.
 */
final class StartOffsetCheck {
    private StartOffsetCheck() {}

    /**
     * Checks the position if it is an offset. A partition's end offset counts as reached, although it has no record
     * yet. If any partition's end is unknown, the offset is accepted.
     *
     * @param task completes the sentence "cannot …"
     * @throws CommandFailed if the offset is beyond the end of every partition
     */
    static void check(Admin admin, String task, Position position, Collection<PartitionDescription> partitions) {
        if (!(position instanceof Position.AtOffset at) || at.offset() == 0) {
            return;
        }
        OptionalLong furthest = furthestEnd(admin, partitions);
        if (furthest.isPresent() && at.offset() > furthest.getAsLong()) {
            throw new CommandFailed(new Failure(
                    "cannot " + task,
                    "no partition has reached offset " + at.offset() + ": the longest ends at " + furthest.getAsLong(),
                    NumericTime.of(Long.toString(at.offset()))
                            .map(time -> "if you mean a time, write " + time)
                            .orElse("give an offset up to " + furthest.getAsLong()
                                    + ", earliest, latest, or a time such as '1h ago'"),
                    ExitCode.NOT_FOUND));
        }
    }

    /**
     * Returns empty if any end offset is unknown. Does not query a partition that has no leader, because that would
     * block the others.
     */
    private static OptionalLong furthestEnd(Admin admin, Collection<PartitionDescription> partitions) {
        if (partitions.stream().anyMatch(partition -> partition.leaderBrokerId().isEmpty())) {
            return OptionalLong.empty();
        }
        try {
            return admin
                    .listOffsets(partitions.stream()
                            .collect(Collectors.toMap(PartitionDescription::partition, partition -> Position.end())))
                    .values()
                    .stream()
                    .mapToLong(Long::longValue)
                    .max();
        } catch (LogException unanswered) {
            return OptionalLong.empty(); // the consumer will report the underlying error
        }
    }
}
