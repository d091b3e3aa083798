package io.flotilla.cli.operation;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        description = "Show an operation and its remaining partitions.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla operation show 0123456789abcdef0123456789abcdef",
            "  flotilla operation show 0123456789abcdef0123456789abcdef -o json | jq .partitionsRemaining"
        })
final class OperationShow extends ClusterCommand {

    @Parameters(paramLabel = "ID", description = "The operation id; see `flotilla operation list`.")
    private String id;

    OperationShow(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "show operation " + id;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().show(OperationViews.OPERATION, cluster.admin().operation(id));
        return ExitCode.OK;
    }
}
