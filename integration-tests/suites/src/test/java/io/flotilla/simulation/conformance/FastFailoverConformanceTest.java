package io.flotilla.simulation.conformance;

import static io.flotilla.simulation.raft.SimulatedCluster.TIMEOUT;
import static io.flotilla.simulation.raft.SimulatedCluster.others;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.election.FastFailover;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Fast failover, which Flotilla's transport adds to Ratis's: a leader whose process has died is replaced immediately.
 * The timeouts are long enough to distinguish that from an ordinary election.
 */
class FastFailoverConformanceTest extends TransportFixture {
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(5);
    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(10);

    private final Logger log = (Logger) LoggerFactory.getLogger(FastFailover.class);
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();

    @BeforeEach
    void readLog() {
        events.list = new CopyOnWriteArrayList<>();
        events.setContext(log.getLoggerContext());
        events.start();
        log.setLevel(Level.DEBUG);
        log.addAppender(events);
    }

    @AfterEach
    void stopReadingLog() {
        log.detachAppender(events);
        log.setLevel(null);
    }

    private static RaftSettings withLongTimeouts(RaftSettings settings) {
        return settings.withElections(new RaftSettings.Elections(TIMEOUT_MIN, TIMEOUT_MAX, ELECTION_MIN, ELECTION_MAX));
    }

    private List<String> events() {
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource(value = Transport.class, names = "GRPC", mode = EnumSource.Mode.EXCLUDE)
    void shouldElectAnotherLeaderWithoutWaitingForTheTimeout(Transport transport) throws IOException {
        start(transport, FastFailoverConformanceTest::withLongTimeouts);
        int leader = group.awaitLeader();
        long term = group.leadership(leader).term();
        group.append(leader, "a");
        group.awaitEntriesEverywhere(List.of("a"));

        cluster.stop(leader);
        int next = group.awaitLeaderAmong(others(leader));
        group.append(next, "b");

        assertThat(group.leadership(next).term()).isEqualTo(term + 1);
        assertThat(events())
                .anyMatch(event -> event.contains("starting an election") && event.endsWith("started=true"));
        group.awaitEntries(others(leader), List.of("a", "b"));
    }

    /** In one of the two cases, the follower that lags is the first to ask for a pre-vote. */
    @ParameterizedTest(name = "follower {0}")
    @ValueSource(ints = {0, 1})
    void shouldElectTheFollowerWithTheLongerLogWithoutWaitingForTheTimeout(int lagging) throws IOException {
        start(Transport.IN_MEMORY, FastFailoverConformanceTest::withLongTimeouts);
        int leader = group.awaitLeader();
        group.append(leader, "a");
        group.awaitEntriesEverywhere(List.of("a"));
        cluster.cutLink(leader, others(leader).get(lagging));
        group.append(leader, "b");

        cluster.stop(leader);

        assertThat(group.awaitLeaderAmong(others(leader)))
                .isEqualTo(others(leader).get(1 - lagging));
        assertThat(events())
                .anyMatch(event -> event.contains("starting an election") && event.endsWith("started=true"));
    }

    /** The other follower hears from the leader all the time and supports nobody. */
    @ParameterizedTest(name = "{0}")
    @EnumSource(value = Transport.class, names = "NETTY")
    void shouldKeepALeaderThatOnlyOneHasLost(Transport transport) throws IOException {
        start(transport, FastFailoverConformanceTest::withLongTimeouts);
        int leader = group.awaitLeader();
        int follower = others(leader).get(0);
        long term = group.leadership(leader).term();
        group.append(leader, "a");
        group.awaitEntriesEverywhere(List.of("a"));

        cluster.cutLink(leader, follower);
        await("a pre-vote that the other follower rejects")
                .atMost(TIMEOUT)
                .until(() -> events().stream().anyMatch(event -> event.endsWith("supports=false")));
        group.append(leader, "b");
        cluster.healLink(leader, follower);
        group.awaitEntriesEverywhere(List.of("a", "b"));

        assertThat(group.leadership(leader).term()).isEqualTo(term);
        assertThat(group.leadership(leader).ready()).isTrue();
    }
}
