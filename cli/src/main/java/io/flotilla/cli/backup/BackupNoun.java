package io.flotilla.cli.backup;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.Noun;
import io.flotilla.cli.connection.ClusterClient;
import picocli.CommandLine;

/** {@code flotilla backup}. */
public final class BackupNoun {
    private BackupNoun() {}

    public static CommandLine create(Terminal terminal, ClusterClient.Connector connector) {
        return Noun.of(
                "backup",
                "Inspect and verify the continuous backup.",
                new BackupStatus(terminal, connector),
                new BackupList(terminal, connector),
                new BackupShow(terminal, connector),
                new BackupVerify(terminal, connector),
                new BackupAdopt(terminal, connector));
    }
}
