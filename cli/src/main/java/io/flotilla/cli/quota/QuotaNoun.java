package io.flotilla.cli.quota;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla quota} and its subcommands. */
public final class QuotaNoun {

    private QuotaNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "quota",
                "Limit the byte rates and connections of users and clients.",
                new QuotaSet(terminal, connector),
                new QuotaList(terminal, connector),
                new QuotaDelete(terminal, connector));
    }
}
