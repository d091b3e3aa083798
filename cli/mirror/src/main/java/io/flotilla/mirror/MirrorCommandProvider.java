package io.flotilla.mirror;

import io.flotilla.cli.CommandProvider;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** Provides {@code flotilla mirror}, which is in {@code tools/} and so not on a broker's class path. */
public final class MirrorCommandProvider implements CommandProvider {
    @Override
    public CommandLine command(Terminal terminal) {
        ClusterClient.Connector connector = ClusterClient::overNetwork;
        return Noun.of(
                "mirror",
                "Copy topics from Kafka or another Flotilla cluster, with the same offsets.",
                new MirrorCheck(terminal, connector),
                new MirrorRun(terminal, connector),
                new MirrorStatus(terminal, connector),
                new MirrorVerify(terminal, connector),
                new MirrorMoveGroup(terminal, connector),
                new MirrorPromote(terminal, connector),
                new MirrorBack(terminal, connector));
    }
}
