package io.flotilla.cli.transaction;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code flotilla transaction show}. */
@Command(
        name = "show",
        description =
                "Show a transactional id: its state, and the partitions and consumer groups of its open transaction.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla transaction show billing-1"})
final class TransactionShow extends ClusterCommand {

    @Parameters(paramLabel = "ID", description = "The transactional id; see `flotilla transaction list`.")
    private String id;

    TransactionShow(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "show transaction " + id;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().show(TransactionViews.TRANSACTION, cluster.transactions().describe(id));
        return ExitCode.OK;
    }
}
