package io.flotilla.cli.broker;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla broker} and its subcommands. */
public final class BrokerNoun {

    private BrokerNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "broker",
                "Start, describe, drain and decommission brokers.",
                new BrokerList(terminal, connector),
                new BrokerShow(terminal, connector),
                new BrokerLogLevel(terminal, connector),
                new BrokerDrain(terminal, connector),
                new BrokerUndrain(terminal, connector),
                new BrokerDecommission(terminal, connector));
    }
}
