package io.flotilla.simulation.conformance;

import static io.flotilla.simulation.raft.SimulatedCluster.NODES;
import static io.flotilla.simulation.raft.SimulatedCluster.TIMEOUT;
import static io.flotilla.simulation.raft.SimulatedCluster.others;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.Leadership;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;

/** Leader election, and what a deposed leader may still do. */
@Tag("long")
class ElectionConformanceTest extends TransportFixture {
    @OnEveryTransport
    void shouldElectOneLeaderThatAllFollow(Transport transport) throws IOException {
        start(transport);
        int leader = group.awaitLeader();

        for (int member : NODES) {
            await().atMost(TIMEOUT)
                    .until(
                            () -> group.leadership(member).leader(),
                            seen -> seen.equals(Optional.of(cluster.peer(leader).id())));
        }
    }

    @OnEveryTransport
    void shouldElectAnotherLeaderWhenTheFirstStops(Transport transport) throws IOException {
        start(transport);
        int leader = group.awaitLeader();
        long term = group.leadership(leader).term();
        group.append(leader, "a");

        cluster.stop(leader);
        int next = group.awaitLeaderAmong(others(leader));
        group.append(next, "b");

        assertThat(group.leadership(next).term()).isGreaterThan(term);
        cluster.start(leader);
        group.awaitEntriesEverywhere(List.of("a", "b"));
    }

    @OnEveryTransport
    void shouldElectAnotherLeaderWhenTheFirstIsHeardNoMore(Transport transport) throws IOException {
        start(transport);
        int leader = group.awaitLeader();
        group.append(leader, "a");

        cluster.mute(leader);
        int next = group.awaitLeaderAmong(others(leader));
        group.append(next, "b");

        // It hears of the new term, though it cannot answer.
        await().atMost(TIMEOUT).until(() -> !group.leadership(leader).isLeader());
        cluster.heal(leader);
        group.awaitEntriesEverywhere(List.of("a", "b"));
    }

    @OnEveryTransport
    void shouldKeepItsLeaderWhenAFollowerComesBackFromBeingCutOff(Transport transport) throws IOException {
        start(transport);
        int leader = group.awaitLeader();
        int follower = others(leader).get(0);
        group.append(leader, "a");
        long term = group.leadership(leader).term();

        cluster.isolate(follower);
        await().atMost(TIMEOUT).until(() -> group.leadership(follower).leader().isEmpty());
        group.append(leader, "b");
        cluster.heal(follower);
        group.awaitEntriesEverywhere(List.of("a", "b"));

        // Elections it held alone were pre-votes, and cost nobody a term.
        assertThat(group.leadership(leader).term()).isEqualTo(term);
        assertThat(group.leadership(leader).role()).isEqualTo(Leadership.Role.LEADER);
    }

    @OnEveryTransport
    void shouldHandLeadershipOver(Transport transport) throws IOException {
        start(transport);
        int leader = group.awaitLeader();
        int target = others(leader).get(1);
        group.append(leader, "a");

        assertThat(group.member(leader).transferLeadership(cluster.peer(target).id()))
                .succeedsWithin(TIMEOUT);

        assertThat(group.awaitLeaderAmong(List.of(target))).isEqualTo(target);
        group.append(target, "b");
        group.awaitEntriesEverywhere(List.of("a", "b"));
    }

    @OnEveryTransport
    void shouldPassTheReadBarrierOnlyWhileItLeads(Transport transport) throws Exception {
        start(transport);
        int leader = group.awaitLeader();
        group.append(leader, "a");
        assertThat(group.member(leader).readBarrier()).succeedsWithin(TIMEOUT);
        assertThat(group.state(leader).texts()).containsExactly("a");

        cluster.isolate(leader);
        int next = group.awaitLeaderAmong(others(leader));
        group.append(next, "b");

        CompletableFuture<Void> stale = group.member(leader).readBarrier();
        assertThat(passes(stale)).isFalse();
        cluster.heal(leader);
        group.awaitEntriesEverywhere(List.of("a", "b"));
    }

    private static boolean passes(CompletableFuture<Void> barrier) throws InterruptedException {
        try {
            barrier.get(2 * ELECTION_MAX.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException refused) {
            return false;
        }
    }
}
