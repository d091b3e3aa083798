package io.flotilla.raftlog.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogSharing;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.mapping.RatisPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of real hosts that share threads and a write-ahead log. */
class SharingHostsTest {
    private static final GroupId GROUP = new GroupId(new UUID(25, 0x5ea7));

    private final Path directory;
    private boolean sharing = true;

    SharingHostsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private RaftSettings adjusted(RaftSettings settings) {
        return settings.withLog(
                new RaftSettings.Log(64 << 10, 128 << 10, 64L << 20, LogSharing.ofAll(sharing ? 1 : 0)));
    }

    @Test
    void shouldMoveIntoTheWriteAheadLogAndStayThere() throws IOException {
        List<String> proposed = new ArrayList<>();
        for (int life = 0; life < 4; life++) {
            sharing = life == 2;
            try (Hosts hosts = Hosts.start(1, directory, this::adjusted)) {
                hosts.create(GROUP);
                hosts.awaitLeader(GROUP);
                assertThat(hosts.state(1, GROUP).entries()).isEqualTo(proposed);
                for (int i = 0; i < 50; i++) {
                    int bytes = 5_000 + proposed.size(); // too few for a checkpoint, which would shorten the log
                    hosts.propose(1, GROUP, "x".repeat(bytes));
                    proposed.add("bytes:" + bytes);
                }
                assertThat(Files.exists(hosts.logDirectory(1, GROUP))).isEqualTo(life < 2);
                hosts.stop(1);
                Files.deleteIfExists(hosts.stateFile(1, GROUP)); // so that the next life has to read the whole log
            }
        }
    }

    @Test
    void shouldHaveNoThreadForAnyOneGroup() throws IOException {
        try (Hosts hosts = Hosts.start(3, directory, this::adjusted)) {
            hosts.create(GROUP);
            hosts.propose(hosts.awaitLeader(GROUP), GROUP, "a");

            String name = RatisPeers.group(GROUP).toString();
            await().atMost(Hosts.PATIENCE)
                    .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                            .noneMatch(thread -> thread.getName().contains(name)));
        }
    }

    /** A member that has voted waits only the first timeout for a heartbeat, so that timeout must outlast a slow fsync. */
    @Test
    void shouldElectThePreferredLeaderEvenIfItIsCreatedLast() throws IOException {
        var elections = new RaftSettings.Elections(
                Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofSeconds(5), Duration.ofMillis(5_100));
        try (Hosts hosts =
                Hosts.start(3, directory, settings -> adjusted(settings).withElections(elections))) {
            List<GroupId> groups = IntStream.rangeClosed(1, 8)
                    .mapToObj(number -> new GroupId(new UUID(25, number)))
                    .toList();

            for (int node = 3; node >= 1; node--) {
                for (GroupId group : groups) {
                    hosts.host(node).create(group, hosts.peers());
                }
            }

            assertThat(groups).map(hosts::awaitLeader).containsOnly(1);
        }
    }

    @Test
    void shouldStopAMemberWhoseTaskFailsAndNoOther() throws IOException {
        GroupId other = new GroupId(new UUID(25, 1));
        try (Hosts hosts = Hosts.start(1, directory, this::adjusted)) {
            hosts.create(GROUP);
            hosts.create(other);

            ((RatisMember) hosts.group(1, GROUP)).stateMachine().taskFailed(new IllegalStateException("no such state"));

            await().atMost(Hosts.PATIENCE).until(() -> hosts.state(1, GROUP).failure() != null);
            hosts.propose(hosts.awaitLeader(other), other, "a");
            assertThat(hosts.state(1, other).entries()).containsExactly("a");
        }
    }
}
