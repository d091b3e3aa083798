package io.flotilla.cli.broker;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "List the brokers in the cluster.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla broker list", "  flotilla broker list -o jsonl"})
final class BrokerList extends ClusterCommand {

    BrokerList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list brokers";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().list(BrokerViews.BROKER, cluster.admin().describeCluster().brokers());
        return ExitCode.OK;
    }
}
