package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = "List the restore points, oldest first.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla backup list", "  flotilla backup list --from s3://backups/production"})
final class BackupList extends ClusterCommand {
    @Mixin
    private StoreOptions store;

    BackupList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list the restore points";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().list(BackupViews.POINT, cluster.admin().backup().list(store.selector()));
        return ExitCode.OK;
    }
}
