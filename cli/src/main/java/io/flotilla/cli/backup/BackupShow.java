package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "show",
        description = "Show the topics in a restore point. The default is the newest complete point.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla backup show", "  flotilla backup show --at -2h"})
final class BackupShow extends PointCommand {
    @Mixin
    private StoreOptions store;

    BackupShow(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "show the restore point";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        show(cluster.admin().backup().describe(pointIn(store.selector())));
        return ExitCode.OK;
    }
}
