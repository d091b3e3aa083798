package io.flotilla.cli.transaction;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.TransactionAdmin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code flotilla transaction list}. */
@Command(
        name = "list",
        description = "List the open transactions that you have permission to describe.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla transaction list", "  flotilla transaction list --hanging -o json"})
final class TransactionList extends ClusterCommand {

    @Option(names = "--all", description = "Also list the transactional ids that have no open transaction.")
    private boolean all;

    @Option(
            names = "--hanging",
            description =
                    "List instead the transactions that are open in a partition and that the coordinator will never end.")
    private boolean hanging;

    TransactionList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list transactions";
    }

    @Override
    protected void checkArguments() {
        if (all && hanging) {
            throw usageError("--all and --hanging are mutually exclusive");
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        TransactionAdmin.Listing listing = cluster.transactions().list(all);
        if (hanging) {
            printer().list(TransactionViews.HANGING, listing.hanging());
            return ExitCode.OK;
        }
        printer().list(TransactionViews.TRANSACTION, listing.transactions());
        if (listing.omittedCount() > 0) {
            terminal()
                    .err()
                    .println(listing.omittedCount()
                            + " more are not listed; `flotilla transaction show ID` shows any of them");
        }
        if (!listing.hanging().isEmpty()) {
            terminal()
                    .err()
                    .println("partitions with a hanging transaction: "
                            + listing.hanging().size() + "; `flotilla transaction list --hanging` shows them");
        }
        return ExitCode.OK;
    }
}
