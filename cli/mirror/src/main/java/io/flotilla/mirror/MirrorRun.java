package io.flotilla.mirror;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.command.ShutdownHook;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.mirror.sync.Mirror;
import io.flotilla.mirror.sync.MirrorSettings;
import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "run",
        description = {
            "Copy the source's topics with their offsets, settings, ACLs and committed offsets, until it is stopped.",
            "",
            "It has no state of its own, so it can be killed, restarted or run twice."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla mirror run --from kafka-1:9092",
            "  flotilla mirror run --from kafka-1:9093 --from-config kafka.properties --topics 'orders.*'"
        })
final class MirrorRun extends SourceCommand {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    private SelectionOptions selection;

    @Mixin
    private GroupOptions groups;

    @Option(
            names = "--compression",
            paramLabel = "CODEC",
            description =
                    "The codec of topics with compression.type=producer: none, gzip, snappy, lz4 or zstd. The default is that of their producers.")
    private @Nullable Compression compression;

    @Option(
            names = "--refresh",
            paramLabel = "DURATION",
            defaultValue = "5s",
            converter = WaitTime.Converter.class,
            description = "How often to look for new topics, partitions, settings and ACLs. The default is 5s.")
    private WaitTime refresh = new WaitTime(Duration.ZERO);

    MirrorRun(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "start the mirror";
    }

    @Override
    protected ExitCode run(SourceCluster source, ClusterClient target) {
        long count =
                source.topicNames().stream().filter(selection.topics()::selects).count();
        note("mirroring " + count + " topics from " + source.address()
                + "; `flotilla mirror status` shows the progress");
        Mirror mirror = new Mirror(
                source,
                target,
                new MirrorSettings(
                        selection.topics(),
                        groups.filter(),
                        selection.copiesAcls(),
                        Optional.ofNullable(compression),
                        selection.replicationFactor(),
                        refresh.duration()));
        try (ShutdownHook hook = ShutdownHook.install(mirror::stop, STOP_TIMEOUT, () -> {})) {
            mirror.run();
            return ExitCode.OK;
        } catch (InterruptedException | CancellationException interrupted) {
            return ExitCode.INTERRUPTED;
        }
    }
}
