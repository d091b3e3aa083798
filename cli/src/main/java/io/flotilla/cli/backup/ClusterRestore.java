package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.BackupAdmin;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "restore",
        description =
                "Restore a backup onto this cluster, which must have no topics and may have any number of brokers. The"
                        + " default is the newest complete point. If the command is interrupted, repeat it.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla cluster restore --from s3://backups/production --dry-run",
            "  flotilla cluster restore --from s3://backups/production --at 2027-01-04T09:30:00Z"
        })
public final class ClusterRestore extends PointCommand {
    @Mixin
    private StoreOptions store;

    @Option(names = "--dry-run", description = "Show what would be restored, without changing anything.")
    private boolean dryRun;

    @Mixin
    private RestoreWaiter waiter;

    public ClusterRestore(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "restore the cluster";
    }

    @Override
    protected void checkArguments() {
        super.checkArguments();
        if (!store.hasUrl()) {
            throw usageError("--from is required; give the archive.url of the cluster that made the backup");
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        BackupAdmin backup = cluster.admin().backup();
        BackupAdmin.Selector point = pointIn(store.selector());
        BackupAdmin.Content content = dryRun ? backup.planClusterRestore(point) : backup.restoreCluster(point);
        show(content);
        if (!dryRun) {
            Set<String> names = content.topics().stream()
                    .map(BackupAdmin.BackedUpTopic::name)
                    .collect(Collectors.toSet());
            waiter.await(backup, names, terminal().err());
        }
        return ExitCode.OK;
    }
}
