package io.flotilla.cli.client;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla client} and its subcommands. */
public final class ClientNoun {

    private ClientNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of("client", "List client connections.", new ClientList(terminal, connector));
    }
}
