package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.BackupAdmin;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "adopt",
        description =
                "Declare that the cluster that this one was restored from is gone for good. Its restore points are deleted,"
                        + " and its segments once this cluster no longer needs them. Never do this after a drill.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla backup adopt ARCHIVE --dry-run", "  flotilla backup adopt ARCHIVE --yes"})
final class BackupAdopt extends ClusterCommand {
    @Parameters(paramLabel = "ARCHIVE", description = "The id of one of the sources that `backup status` shows.")
    private String archive;

    @Mixin
    private Confirmation confirmation;

    BackupAdopt(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "adopt archive " + archive;
    }

    @Override
    protected void checkArguments() {
        confirmation.checkRequiringYes(this, "deleting the restore points of archive " + archive);
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        BackupAdmin backup = cluster.admin().backup();
        if (confirmation.confirm(
                this,
                BackupViews.POINT,
                () -> backup.list(BackupAdmin.Selector.NEWEST.inArchive(archive)),
                "Delete these restore points?")) {
            backup.adopt(archive);
            printer().show(BackupViews.STATUS, backup.status());
        }
        return ExitCode.OK;
    }
}
