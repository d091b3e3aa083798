package io.flotilla.cli.operation;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "List running operations and the last 100 that have ended.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla operation list", "  flotilla operation list -o jsonl | jq 'select(.state == \"running\")'"
        })
final class OperationList extends ClusterCommand {

    OperationList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list operations";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().list(OperationViews.OPERATION, cluster.admin().operations());
        return ExitCode.OK;
    }
}
