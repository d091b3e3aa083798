package io.flotilla.mirroring;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.client.ClientSettings;
import io.flotilla.mirror.source.Futures;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.mirror.source.SourceSettings;
import io.flotilla.mirror.sync.Mirror;
import io.flotilla.mirror.sync.MirrorSettings;
import io.flotilla.mirror.sync.NameFilter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/** A mirror on a thread of this process, with its own clients. */
final class RunningMirror implements AutoCloseable {
    private final SourceCluster source;
    private final ClusterClient target;
    private final Mirror mirror;
    private final FutureTask<Boolean> running;

    RunningMirror(SourceSettings from, ClientSettings to, String topics) {
        source = SourceCluster.open(from);
        target = ClusterClient.withoutProbe(to);
        NameFilter selected = new NameFilter(List.of(Pattern.compile(topics)), List.of());
        mirror = new Mirror(
                source,
                target,
                new MirrorSettings(selected, NameFilter.ALL, true, Optional.empty(), 0, Duration.ofMillis(250)));
        running = new FutureTask<>(() -> {
            mirror.run();
            return true;
        });
        new Thread(running, "mirror").start();
    }

    @Override
    public void close() {
        mirror.stop();
        try (source;
                target) {
            assertThat(Futures.await(running)).isTrue();
        }
    }
}
