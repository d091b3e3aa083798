package io.flotilla.cli.operation;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla operation} and its subcommands. */
public final class OperationNoun {

    private OperationNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "operation",
                "Monitor and cancel long-running operations.",
                new OperationList(terminal, connector),
                new OperationShow(terminal, connector),
                new OperationCancel(terminal, connector));
    }
}
