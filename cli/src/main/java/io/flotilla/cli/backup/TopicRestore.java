package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.BackupAdmin;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description =
                "Restore a topic from a point of this cluster's backup, as a new topic. The default is the newest complete point.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla topic restore orders --as orders-restored",
            "  flotilla topic restore orders --as orders-restored --at -2h"
        })
public final class TopicRestore extends PointCommand {
    @Parameters(paramLabel = "NAME", description = "The topic's name at the time of the point.")
    private String name;

    @Option(names = "--as", paramLabel = "NAME", required = true, description = "The name of the new topic.")
    private String newName;

    @Mixin
    private RestoreWaiter waiter;

    public TopicRestore(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "restore topic " + name;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        BackupAdmin backup = cluster.admin().backup();
        show(backup.restoreTopic(pointIn(BackupAdmin.Selector.NEWEST), name, newName));
        waiter.await(backup, Set.of(newName), terminal().err());
        return ExitCode.OK;
    }
}
