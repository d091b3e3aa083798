package io.flotilla.cli.cluster;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.backup.ClusterRestore;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla cluster} and its subcommands. */
public final class ClusterNoun {

    private ClusterNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "cluster",
                "Describe, configure, rebalance, upgrade, recover and restore the cluster.",
                new ClusterShow(terminal, connector),
                new ClusterSettings(terminal, connector),
                new ClusterAlter(terminal, connector),
                new ClusterRebalance(terminal, connector),
                new ClusterUpgrade(terminal, connector),
                new ClusterRecover(terminal, connector),
                new ClusterRestore(terminal, connector));
    }
}
