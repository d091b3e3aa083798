package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.backup.TopicRestore;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Builds {@code flotilla topic} and its subcommands. */
public final class TopicNoun {

    private TopicNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "topic",
                "Create, describe, alter and delete topics.",
                new TopicCreate(terminal, connector),
                new TopicList(terminal, connector),
                new TopicShow(terminal, connector),
                new TopicAlter(terminal, connector),
                new TopicAddPartitions(terminal, connector),
                new TopicReplication(terminal, connector),
                new TopicTrim(terminal, connector),
                new TopicDelete(terminal, connector),
                new TopicUndelete(terminal, connector),
                new TopicRestore(terminal, connector));
    }
}
