package io.flotilla.cli.broker;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Admin;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.BrokerDescription;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        description = "Show a broker and its replicas, as reported by that broker.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla broker show 1", "  flotilla broker show 1 -o json | jq '.replicas[].appliedIndex'"})
final class BrokerShow extends ClusterCommand {

    @Parameters(paramLabel = "ID", description = "The broker id; see `flotilla broker list`.")
    private int brokerId;

    @Option(names = "--settings", description = "Show the settings with which it was started, including the defaults.")
    private boolean settings;

    BrokerShow(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "show broker " + brokerId;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        Admin admin = cluster.admin();
        BrokerAddress address = admin.describeCluster().brokers().stream()
                .filter(broker -> broker.brokerId() == brokerId)
                .findFirst()
                .map(BrokerDescription::address)
                .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_BROKER, "the cluster has no broker " + brokerId));
        if (settings) {
            printer().list(BrokerViews.SETTING, admin.brokerSettings(address));
        } else {
            printer().show(BrokerViews.STATUS, admin.brokerReport(address, /* withStatistics= */ false));
        }
        return ExitCode.OK;
    }
}
