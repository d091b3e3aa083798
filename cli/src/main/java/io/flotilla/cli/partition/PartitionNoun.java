package io.flotilla.cli.partition;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla partition} and its subcommands. */
public final class PartitionNoun {

    private PartitionNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "partition",
                "Reassign partitions, and recover a partition that has lost its majority.",
                new PartitionMove(terminal, connector),
                new PartitionRecover(terminal, connector));
    }
}
