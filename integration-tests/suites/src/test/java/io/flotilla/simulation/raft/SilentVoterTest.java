package io.flotilla.simulation.raft;

import static io.flotilla.simulation.raft.SimulatedCluster.NODES;
import static io.flotilla.simulation.raft.SimulatedCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A peer that is being added as a voter stops responding before the change completes. */
class SilentVoterTest extends GroupFixture {
    /** Without a pause between entries Ratis does not look by itself how new voters are. */
    @Test
    void shouldBeGivenUpWhileEntriesComeWithoutAPause() throws IOException {
        start(SimulatedCluster.inMemory(1, directory));
        int leader = group.awaitLeader();
        int silent = leader % NODES.size() + 1;
        ReplicatedGroup member = group.member(leader);
        List<Peer> all = member.peers();
        List<Peer> rest = all.stream()
                .filter(peer -> !peer.id().equals(Network.peerId(silent)))
                .toList();
        group.awaitFollowersOf(leader);
        assertThat(member.changePeers(all, rest)).succeedsWithin(TIMEOUT);
        group.suspend(silent);

        CompletableFuture<Void> back = member.changePeers(rest, all);

        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    member.propose(ByteBuffer.allocate(16)).join();
                    return back.isDone();
                });
        assertThat(back).isCompletedExceptionally();
        assertThat(member.changePeers(rest, rest)).succeedsWithin(TIMEOUT);
    }
}
