package io.flotilla.cli.cluster;

import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.Table;
import io.flotilla.cli.output.View;
import io.flotilla.client.ClusterRecoveryPlan;
import io.flotilla.client.ClusterRecoveryPlan.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints what a cluster recovery does and what it may lose. */
final class ClusterRecoveryView {
    private static final List<Column<Partition>> PARTITION_COLUMNS = List.of(
            Column.text("TOPIC", each -> each.partition().topic()),
            Column.number("PARTITION", each -> each.partition().partition()),
            Column.text("RESULT", ClusterRecoveryView::resultOf));

    private ClusterRecoveryView() {}

    static View<ClusterRecoveryPlan> of(boolean dryRun) {
        return new View<>(
                "ClusterRecovery",
                ClusterRecoveryView::lostOf,
                plan -> fields(plan, dryRun),
                List.of(
                        Column.text("LOST BROKERS", ClusterRecoveryView::lostOf),
                        Column.number("METADATA FROM", ClusterRecoveryPlan::sourceBrokerId),
                        Column.number("TOPICS", ClusterRecoveryPlan::topicCount),
                        Column.number("GROUPS", ClusterRecoveryPlan::groupCount),
                        Column.number("ABORTED TRANSACTIONS", ClusterRecoveryPlan::abortedTransactionCount),
                        Column.number("INTACT PARTITIONS", ClusterRecoveryPlan::intactPartitionCount)),
                plan -> details(plan, dryRun));
    }

    private static String lostOf(ClusterRecoveryPlan plan) {
        return plan.lostBrokerIds().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static String resultOf(Partition partition) {
        if (partition.brokerId().isEmpty()) {
            return "stays offline: no replica survives";
        }
        String broker = "broker " + partition.brokerId().getAsInt();
        return switch (partition.action()) {
            case RECOVER ->
                "continues from " + broker + "; records from offset " + partition.highWatermark() + " on may be lost";
            case LEAVE_OFFLINE -> "stays offline: the replica on " + broker + " is closed";
            case QUARANTINE -> "is quarantined on " + broker + ": the metadata does not have it";
            case UNKNOWN -> "unknown to this release";
        };
    }

    private static List<String> details(ClusterRecoveryPlan plan, boolean dryRun) {
        List<String> lines = new ArrayList<>(Table.afterBlankLine(PARTITION_COLUMNS, plan.partitions()));
        lines.add("");
        lines.add(
                "Changes of topics, settings, users, ACLs, committed offsets and transactions that reached only brokers "
                        + lostOf(plan) + (dryRun ? " would be lost." : " are lost."));
        lines.add(
                dryRun
                        ? "Nothing was changed. Make sure that these brokers are not running with their old disks, and repeat"
                                + " the command with --accept-loss " + lostOf(plan)
                        : "The surviving brokers restart by themselves. Replace the lost ones, and run `flotilla doctor`.");
        return lines;
    }

    private static Map<String, Object> fields(ClusterRecoveryPlan plan, boolean dryRun) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("dryRun", dryRun);
        fields.put("lostBrokers", plan.lostBrokerIds());
        fields.put("sourceBroker", plan.sourceBrokerId());
        fields.put("topics", plan.topicCount());
        fields.put("groups", plan.groupCount());
        fields.put("abortedTransactions", plan.abortedTransactionCount());
        fields.put("intactPartitions", plan.intactPartitionCount());
        fields.put(
                "partitions",
                plan.partitions().stream()
                        .map(ClusterRecoveryView::partitionFields)
                        .toList());
        return fields;
    }

    private static Map<String, Object> partitionFields(Partition partition) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topic", partition.partition().topic());
        fields.put("partition", partition.partition().partition());
        fields.put("action", partition.action().name().toLowerCase(Locale.ROOT));
        fields.put(
                "broker",
                partition.brokerId().isPresent() ? partition.brokerId().getAsInt() : null);
        fields.put("highWatermark", partition.highWatermark());
        return fields;
    }
}
