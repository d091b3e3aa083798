package io.flotilla.simulation.raft;

import static io.flotilla.simulation.raft.SimulatedCluster.TIMEOUT;
import static io.flotilla.simulation.raft.SimulatedCluster.others;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.simulation.network.Faults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A leader that has not yet learned that another leader was elected. */
class DeposedLeaderTest extends GroupFixture {
    /** Reads that were confirmed before it was cut off confirm none that come later. */
    @Test
    void shouldConfirmNoReadOnceAnotherHasCommitted() throws IOException {
        start(SimulatedCluster.inMemory(1, directory));
        int old = group.awaitLeader();
        ReplicatedGroup deposed = group.member(old);
        deposed.propose(ByteBuffer.allocate(16)).join();
        await().during(Duration.ofSeconds(1)) // some of them without a lease, so by heartbeats
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    deposed.readBarrier().join();
                    return true;
                });

        group.setOutgoing(old, Faults.CUT);
        group.setIncoming(old, Faults.CUT);
        int next = group.awaitLeaderAmong(others(old));
        group.member(next).propose(ByteBuffer.allocate(16)).join();

        List<CompletableFuture<Void>> late = new ArrayList<>();
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
            late.add(deposed.readBarrier());
            return !deposed.leadership().isLeader();
        });
        // Mostly some while it still believes to lead; on a busy machine it may have noticed before the first.
        assertThat(late).isNotEmpty();
        assertThat(late).allSatisfy(read -> assertThat(read).failsWithin(TIMEOUT));
    }
}
