package io.flotilla.raftlog.raft.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A power loss can revert a member's watermark by half a minute while all its other files are current. */
class StaleWatermarkTest {
    private static final GroupId GROUP = new GroupId(new UUID(37, 2));

    @Test
    void shouldOpenWithAWatermarkFromBeforeAnElectionWhoseEntryWasPurged(@TempDir Path directory) throws IOException {
        RaftSettings.Log log = new RaftSettings.Log(64 << 10, 128 << 10, 0);
        try (Hosts hosts = Hosts.start(1, directory, settings -> settings.withLog(log))) {
            hosts.create(GROUP);
            hosts.propose(hosts.awaitLeader(GROUP), GROUP, "before the election");
            hosts.stop(1);
            byte[] staleWatermark = Files.readAllBytes(hosts.watermarkFile(1, GROUP));
            hosts.start(1);
            hosts.awaitLeader(GROUP);
            purgeNewestConfiguration(hosts);
            List<String> entries = hosts.state(1, GROUP).entries();
            hosts.stop(1);

            Files.write(hosts.watermarkFile(1, GROUP), staleWatermark);
            hosts.start(1);

            assertThat(hosts.host(1).refusal(GROUP)).isEmpty();
            hosts.awaitLeader(GROUP);
            assertThat(hosts.state(1, GROUP).entries()).isEqualTo(entries);
        }
    }

    private static void purgeNewestConfiguration(Hosts hosts) throws IOException {
        Path file = hosts.logDirectory(1, GROUP).resolve("raft-meta.conf");
        long index = ConfigurationFile.read(file).orElseThrow().position().index();
        await().atMost(Hosts.PATIENCE).pollInterval(Duration.ofMillis(5)).until(() -> {
            hosts.propose(1, GROUP, "x".repeat(60_000));
            hosts.group(1, GROUP).checkpoint().join();
            return hosts.host(1).logStart(GROUP) > index;
        });
    }
}
