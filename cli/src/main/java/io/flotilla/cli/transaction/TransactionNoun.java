package io.flotilla.cli.transaction;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** {@code flotilla transaction}. */
public final class TransactionNoun {
    private TransactionNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "transaction",
                "Describe and abort transactions.",
                new TransactionList(terminal, connector),
                new TransactionShow(terminal, connector),
                new TransactionAbort(terminal, connector));
    }
}
