package io.flotilla.cli.broker;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.operation.OperationCommand;
import io.flotilla.cli.operation.PlanViews;
import io.flotilla.cli.output.View;
import io.flotilla.client.Admin;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.OperationPlan;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "decommission",
        description = "Move all replicas off a broker and remove it from the cluster.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla broker decommission 4 --dry-run",
            "  flotilla broker decommission 4",
            "  flotilla broker decommission 4 --yes --wait 1h"
        })
final class BrokerDecommission extends OperationCommand {

    @Parameters(paramLabel = "ID", description = "The broker id; see `flotilla broker list`.")
    private int brokerId;

    @Mixin
    private Confirmation confirmation;

    BrokerDecommission(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "decommission broker " + brokerId;
    }

    @Override
    protected void checkArguments() {
        confirmation.check(this);
    }

    @Override
    protected boolean shouldStart(Admin admin) throws IOException {
        if (!confirmation.showsPlan(this)) {
            return true;
        }
        View<BrokerDescription> view = BrokerViews.BROKER;
        try {
            OperationPlan plan = admin.planDecommission(brokerId);
            PlanViews.noteLimits(this, plan);
            view = BrokerViews.leavingBroker(plan);
        } catch (LogException refused) {
            Confirmation.tolerateOlderBroker(this, refused, "whether the broker may leave");
        }
        return confirmation.confirm(
                this,
                view,
                () -> List.of(BrokerViews.find(admin, brokerId)),
                "Move all replicas away from broker " + brokerId + " and remove it from the cluster?");
    }

    @Override
    protected OperationDescription start(Admin admin) {
        return admin.decommissionBroker(brokerId);
    }
}
