package io.flotilla.cli.quota;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "List quotas.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla quota list", "  flotilla quota list -o jsonl"})
final class QuotaList extends ClusterCommand {

    QuotaList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list quotas";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().list(QuotaViews.QUOTA, cluster.access().quotas());
        return ExitCode.OK;
    }
}
