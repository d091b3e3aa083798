package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.BackupAdmin;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description =
                "Show the age of the backup, what is failing, and the progress of restores. Exits with 1 if something is failing.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla backup status", "  flotilla backup status -o json | jq .ageSeconds"})
final class BackupStatus extends ClusterCommand {

    BackupStatus(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "show the state of the backup";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        BackupAdmin.Status status = cluster.admin().backup().status();
        printer().show(BackupViews.STATUS, status);
        return status.problems().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
