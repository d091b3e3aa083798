package io.flotilla.cli.broker;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "undrain",
        description = "Allow a drained broker to lead partitions and receive new replicas again.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla broker undrain 2"})
final class BrokerUndrain extends ClusterCommand {

    @Parameters(paramLabel = "ID", description = "The broker id; see `flotilla broker list`.")
    private int brokerId;

    BrokerUndrain(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "undrain broker " + brokerId;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().show(BrokerViews.BROKER, cluster.admin().undrainBroker(brokerId));
        return ExitCode.OK;
    }
}
