package io.flotilla.mirror;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command whose source is named by {@code --from}. */
abstract class SourceCommand extends TwoClusterCommand {
    @Option(
            names = "--from",
            paramLabel = "ADDRESS",
            description = "The Kafka listeners of the source, as HOST:PORT[,HOST:PORT...].")
    private @Nullable String from;

    @Option(
            names = "--from-config",
            paramLabel = "FILE",
            description = "Settings of Kafka's client for the source, such as those of TLS and SASL.")
    private @Nullable Path fromConfig;

    SourceCommand(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    protected final SourceOptions sourceOptions() {
        return new SourceOptions("--from", from, fromConfig);
    }
}
