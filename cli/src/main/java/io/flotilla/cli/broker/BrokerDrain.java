package io.flotilla.cli.broker;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.BrokerDescription;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        description = "Transfer leadership away from a broker for maintenance. It keeps its replicas but gets no"
                + " new ones.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla broker drain 2", "  flotilla broker drain 2 --wait 5m"})
final class BrokerDrain extends ClusterCommand {

    @Parameters(paramLabel = "ID", description = "The broker id; see `flotilla broker list`.")
    private int brokerId;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = WaitTime.Converter.class,
            description = "Wait up to this long (90s, 10m, 2h) until the broker leads no partitions, and report"
                    + " progress on stderr. Draining continues after a timeout.")
    private @Nullable WaitTime wait;

    BrokerDrain(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "drain broker " + brokerId;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        BrokerDescription broker = cluster.admin().drainBroker(brokerId);
        if (wait != null) {
            broker = new DrainWaiter(cluster.admin(), terminal().err()).await(broker, wait.duration());
        }
        printer().show(BrokerViews.BROKER, broker);
        return ExitCode.OK;
    }
}
