package io.flotilla.cli.cluster;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "upgrade",
        description = "Raise the cluster's feature level after every broker runs the new release. This cannot be"
                + " undone.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla cluster upgrade", "  flotilla cluster upgrade --to 1"})
final class ClusterUpgrade extends ClusterCommand {

    @Option(
            names = "--to",
            paramLabel = "LEVEL",
            description = "The feature level, 1 or higher (default: the highest that every broker supports).")
    private @Nullable Integer level;

    ClusterUpgrade(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "upgrade the cluster";
    }

    @Override
    protected void checkArguments() {
        if (level != null && level < 1) {
            throw usageError("--to " + level + " is not a feature level: they begin with 1");
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        cluster.admin().upgradeCluster(level == null ? OptionalInt.empty() : OptionalInt.of(level));
        printer().show(ClusterViews.CLUSTER, cluster.admin().describeCluster());
        return ExitCode.OK;
    }
}
