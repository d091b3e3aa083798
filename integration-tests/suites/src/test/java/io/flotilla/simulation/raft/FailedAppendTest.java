package io.flotilla.simulation.raft;

import static io.flotilla.simulation.raft.SimulatedCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.simulation.network.Faults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** AppendEntries requests that fail because the follower's member is closed. */
class FailedAppendTest extends GroupFixture {
    @Test
    void shouldLearnThatAFollowerOfAnIdleGroupAlreadyHasTheEntriesOfAFailedRequest() throws IOException {
        start(SimulatedCluster.inMemory(1, directory));
        int follower = SimulatedCluster.others(leader()).get(0);
        group.setOutgoing(follower, Faults.CUT);
        LogPosition entry = await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> (LogPosition) group.member(leader())
                                .propose(ByteBuffer.allocate(8))
                                .join(),
                        position -> !position.isNone());
        await().atMost(TIMEOUT).until(() -> group.state(follower).position().index() >= entry.index());
        group.suspend(follower);
        group.setAll(Faults.NONE);
        long sent = cluster.router().sentByGroups();
        cluster.router()
                .reset(cluster.peer(leader()).id(), cluster.peer(follower).id()); // resends the entry
        await().atMost(TIMEOUT).until(() -> cluster.router().sentByGroups() > sent + 20);

        group.resume(follower);

        await().atMost(TIMEOUT).untilAsserted(() -> {
            GroupProgress progress = group.member(leader()).progress().orElseThrow();
            assertThat(progress.followers()).extracting(progress::lagOf).containsExactly(0L, 0L);
        });
    }

    private int leader() {
        return await().atMost(TIMEOUT)
                .until(group::readyLeader, Optional::isPresent)
                .orElseThrow();
    }
}
