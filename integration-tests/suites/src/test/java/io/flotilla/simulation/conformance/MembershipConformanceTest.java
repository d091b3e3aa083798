package io.flotilla.simulation.conformance;

import static io.flotilla.simulation.raft.SimulatedCluster.TIMEOUT;
import static io.flotilla.simulation.raft.SimulatedCluster.others;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;

/** Membership changes of a Raft group. */
@Tag("long")
class MembershipConformanceTest extends TransportFixture {
    /** A leader that cannot reach a majority has this long to be asked for a change. */
    private static final Duration PATIENT_MAX = Duration.ofSeconds(2);

    private static final Duration PATIENT_MIN = Duration.ofSeconds(1);

    @OnEveryTransport
    void shouldGoOnWithoutAMemberAndTakeItBack(Transport transport) throws IOException {
        start(transport);
        int leader = group.awaitLeader();
        int follower = others(leader).get(0);
        List<Peer> rest = others(follower).stream().map(cluster::peer).toList();
        group.append(leader, "a");
        group.awaitFollowersOf(leader);

        change(leader, cluster.peers(), rest);
        assertThat(group.member(leader).peers()).containsExactlyInAnyOrderElementsOf(rest);
        group.removeMember(follower);
        group.append(leader, "without it");
        group.awaitEntries(others(follower), List.of("a", "without it"));

        cluster.host(follower).rejoin(group.id());
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
            change(leader, rest, cluster.peers());
            return true;
        });
        cluster.host(follower).rejoined(group.id());
        group.append(leader, "with it");
        group.awaitEntriesEverywhere(List.of("a", "without it", "with it"));
    }

    /**
     * A leader that has the removal of a member in its log, uncommitted, loses its majority; the next leader has it too:
     * Ratis then ends the removal with the first entry of the new term.
     */
    @OnEveryTransport
    void shouldTakeAMemberBackWhoseRemovalWasEndedByTheNextTerm(Transport transport) throws IOException {
        UnaryOperator<RaftSettings> patient = settings ->
                settings.withElections(new RaftSettings.Elections(PATIENT_MIN, PATIENT_MAX, PATIENT_MIN, PATIENT_MAX));
        start(transport, patient);
        int leader = group.awaitLeader();
        int removed = others(leader).get(0);
        int other = others(leader).get(1);
        List<Peer> rest = others(removed).stream().map(cluster::peer).toList();
        group.append(leader, "a");
        group.awaitEntriesEverywhere(List.of("a"));
        group.awaitFollowersOf(leader);

        cluster.isolate(other);
        CompletableFuture<Void> removal = group.member(leader).changePeers(cluster.peers(), rest);
        assertThat(removal).failsWithin(TIMEOUT);
        await().atMost(TIMEOUT).until(() -> !group.leadership(leader).isLeader());
        cluster.healLink(leader, other);
        int next = group.awaitLeaderAmong(others(removed));
        cluster.heal(other);
        assertThat(group.member(next).peers()).containsExactlyInAnyOrderElementsOf(rest);

        group.removeMember(removed);
        cluster.host(removed).rejoin(group.id());
        change(next, rest, cluster.peers());
        cluster.host(removed).rejoined(group.id());
        group.append(next, "b");
        group.awaitEntriesEverywhere(List.of("a", "b"));
    }

    private void change(int leader, List<Peer> expected, List<Peer> wanted) {
        CompletableFuture<Void> changed = group.member(leader).changePeers(expected, wanted);
        assertThat(changed).succeedsWithin(TIMEOUT);
    }
}
