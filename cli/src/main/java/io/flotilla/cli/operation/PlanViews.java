package io.flotilla.cli.operation;

import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.View;
import io.flotilla.client.MovingPartition;
import io.flotilla.client.OperationPlan;
import io.flotilla.client.TopicPartition;
import java.util.List;
import java.util.stream.Collectors;

/** How the plans of operations are printed. */
public final class PlanViews {
    private static final int BLOCKED_NAMED_MAX = 10;

    public static final View<MovingPartition> MOVE = View.plain(
            "PlannedMove",
            move -> move.partition().toString(),
            OperationViews::fields,
            List.of(
                    Column.text("TOPIC", move -> move.partition().topic()),
                    Column.number("PARTITION", move -> move.partition().partition()),
                    Column.text("REPLICAS", move -> OperationViews.ids(move.replicaBrokerIds())),
                    Column.text("TARGET", move -> OperationViews.ids(move.targetBrokerIds()))));

    private PlanViews() {}

    /** Reports what the list of moves does not show. */
    public static void noteLimits(ClusterCommand command, OperationPlan plan) {
        if (!plan.blocked().isEmpty()) {
            command.note("the operation would wait for " + plan.blocked().size()
                    + " partitions that lack a majority of their replicas, or that no broker can take: "
                    + plan.blocked().stream()
                            .limit(BLOCKED_NAMED_MAX)
                            .map(TopicPartition::toString)
                            .collect(Collectors.joining(", "))
                    + (plan.blocked().size() > BLOCKED_NAMED_MAX ? ", …" : ""));
        }
        if (plan.truncated()) {
            command.note("these are the first " + plan.moves().size() + " moves; more would follow");
        }
    }
}
