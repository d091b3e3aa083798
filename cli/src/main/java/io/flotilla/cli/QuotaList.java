package io.flotilla.cli;

import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "List the quotas.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla quota list", "  flotilla quota list -o jsonl"})
final class QuotaList extends ClusterCommand {

    QuotaList(Terminal terminal, Cluster.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list quotas";
    }

    @Override
    ExitCode run(Cluster cluster) {
        printer().list(QuotaKinds.QUOTA, cluster.access().quotas());
        return ExitCode.OK;
    }
}
