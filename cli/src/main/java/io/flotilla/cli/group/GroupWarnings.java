package io.flotilla.cli.group;

import io.flotilla.cli.output.Escaping;
import io.flotilla.client.GroupDescription;
import io.flotilla.client.GroupPartition;
import io.flotilla.client.GroupPhase;
import io.flotilla.client.OpenTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The lines of {@code group show} that point out what needs an operator's attention. */
final class GroupWarnings {
    /** Younger transactions are part of normal work. */
    private static final Duration TRANSACTION_AGE_MIN = Duration.ofSeconds(5);

    private GroupWarnings() {}

    static List<String> of(GroupDescription group) {
        List<String> lines = new ArrayList<>();
        group.pendingRebalance().ifPresent(rebalance -> {
            lines.add("rebalance reason: " + rebalance.reason());
            if (!rebalance.waitingFor().isEmpty()) {
                lines.add("waiting for " + awaited(group.phase()) + ": " + String.join(", ", rebalance.waitingFor()));
            }
        });
        if (!group.missingTopics().isEmpty()) {
            lines.add("topics that do not exist: " + String.join(", ", group.missingTopics()));
        }
        group.partitions().stream()
                .filter(GroupPartition::isCommittedBelowLogStart)
                .map(GroupWarnings::belowLogStart)
                .forEach(lines::add);
        group.partitions().stream()
                .flatMap(partition -> partition.openTransaction().stream())
                .filter(open -> open.openFor().compareTo(TRANSACTION_AGE_MIN) >= 0)
                .map(GroupWarnings::heldBack)
                .forEach(lines::add);
        if (group.hiddenPartitionCount() > 0) {
            lines.add("partitions not shown, because you lack the Describe permission on their topics: "
                    + group.hiddenPartitionCount());
        }
        return lines.stream().map(Escaping::printable).toList();
    }

    private static String awaited(GroupPhase state) {
        return switch (state) {
            case PREPARING_REBALANCE -> "these members to rejoin";
            case COMPLETING_REBALANCE -> "the group's leader to send the assignment";
            case RECONCILING, STABLE, EMPTY -> "these members to release partitions";
        };
    }

    private static String heldBack(OpenTransaction open) {
        return open.partition() + ": readers of committed records wait at offset " + open.firstOffset() + " for "
                + open.id().map(id -> "transaction " + id).orElse("a transaction of producer " + open.producerId())
                + ", which has been open for " + open.openFor().toSeconds() + " s; see `flotilla transaction list`";
    }

    private static String belowLogStart(GroupPartition partition) {
        return partition.partition() + ": committed offset "
                + partition.committedOffset().orElseThrow() + " is below the log start offset "
                + partition.logStartOffset().orElseThrow()
                + "; the records in between are deleted, and `flotilla group seek` sets where to continue";
    }
}
