package io.flotilla.cli.user;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla user} and its subcommands. */
public final class UserNoun {

    private UserNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "user",
                "Create, list and delete users.",
                new UserCreate(terminal, connector),
                new UserList(terminal, connector),
                new UserDelete(terminal, connector));
    }
}
