package io.flotilla.cli.cluster;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.operation.OperationCommand;
import io.flotilla.cli.operation.PlanViews;
import io.flotilla.client.Admin;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.OperationPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "rebalance",
        description = "Spread replicas and preferred leaders evenly across the brokers, for example after adding"
                + " brokers.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla cluster rebalance --dry-run",
            "  flotilla cluster rebalance",
            "  flotilla cluster rebalance --wait 2h"
        })
final class ClusterRebalance extends OperationCommand {

    @Option(names = "--dry-run", description = "List the partitions that would move, without changing anything.")
    private boolean dryRun;

    ClusterRebalance(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "rebalance the cluster";
    }

    @Override
    protected boolean shouldStart(Admin admin) {
        if (dryRun) {
            OperationPlan plan = admin.planRebalance();
            printer().list(PlanViews.MOVE, plan.moves());
            PlanViews.noteLimits(this, plan);
        }
        return !dryRun;
    }

    @Override
    protected OperationDescription start(Admin admin) {
        return admin.rebalance();
    }
}
