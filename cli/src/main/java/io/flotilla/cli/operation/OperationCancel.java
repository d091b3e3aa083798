package io.flotilla.cli.operation;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "cancel",
        description = "Cancel an operation. Completed moves remain, and moves in progress are rolled back.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla operation cancel 0123456789abcdef0123456789abcdef"})
final class OperationCancel extends ClusterCommand {

    @Parameters(paramLabel = "ID", description = "The operation id; see `flotilla operation list`.")
    private String id;

    OperationCancel(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "cancel operation " + id;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().show(OperationViews.OPERATION, cluster.admin().cancelOperation(id));
        return ExitCode.OK;
    }
}
