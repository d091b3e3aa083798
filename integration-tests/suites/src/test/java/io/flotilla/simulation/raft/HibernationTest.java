package io.flotilla.simulation.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.simulation.network.Faults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every event that must wake a group that has stopped its heartbeats and timers. */
class HibernationTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Longer than two election timeouts, after which the timers have stopped too. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private SimulatedCluster cluster;
    private SimulatedGroup group;
    private int leader;
    private int follower;

    @BeforeEach
    void hibernate(@TempDir Path directory) throws IOException {
        cluster = SimulatedCluster.start(1, directory);
        group = cluster.create(new GroupId(new UUID(1, 1)));
        awaitHibernation();
    }

    private void awaitHibernation() {
        AtomicLong sent = new AtomicLong(-1);
        await().atMost(PATIENCE).during(QUIET).until(() -> {
            long now = cluster.router().sentByGroups();
            return sent.getAndSet(now) == now && group.readyLeader().isPresent();
        });
        leader = group.readyLeader().orElseThrow();
        follower = leader % SimulatedCluster.NODES + 1;
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
        group.safety().check();
    }

    private ReplicatedGroup member(int node) {
        return group.member(node).orElseThrow();
    }

    private void awaitAnotherLeader() {
        await().atMost(PATIENCE)
                .until(() -> group.readyLeader().filter(node -> node != leader).isPresent());
    }

    private void cutOff(int node) {
        for (int other : SimulatedGroup.nodes()) {
            cluster.router().set(SimulatedCluster.peerId(node), SimulatedCluster.peerId(other), Faults.CUT);
            cluster.router().set(SimulatedCluster.peerId(other), SimulatedCluster.peerId(node), Faults.CUT);
        }
    }

    @Test
    void shouldWakeForAWriteAndAReadBarrierAndHibernateAgain() {
        assertThat(member(leader).propose(ByteBuffer.allocate(16))).succeedsWithin(PATIENCE);
        awaitHibernation();

        assertThat(member(leader).readBarrier()).succeedsWithin(PATIENCE);
        assertThat(member(leader).caughtUpFollowers()).hasSize(2);
    }

    @Test
    void shouldRepeatTheLostHeartbeatsOfAReadBarrier() {
        cluster.router().loseNextOfGroups(2);

        assertThat(member(leader).readBarrier()).succeedsWithin(PATIENCE);
    }

    @Test
    void shouldReplaceALeaderThatIsCutOff() {
        cutOff(leader);

        awaitAnotherLeader();
        await().atMost(PATIENCE).until(() -> !member(leader).leadership().isLeader());
    }

    @Test
    void shouldReplaceALeaderThatHasFailedOnALiveHost() {
        member(leader).stop(new IOException("the disk has failed"));

        awaitAnotherLeader();
    }

    @Test
    void shouldElectAgainAfterItsLeaderHasRestartedAtOnce() throws IOException {
        long term = member(leader).leadership().term();
        group.suspend(leader);
        group.resume(leader);

        await().atMost(PATIENCE).until(() -> group.readyLeader()
                .filter(node -> member(node).leadership().term() > term)
                .isPresent());
    }

    @Test
    void shouldStepDownWhenItsFollowersHaveStoppedOnLiveHosts() throws IOException {
        for (int node : SimulatedGroup.nodes()) {
            if (node != leader) {
                group.suspend(node);
            }
        }

        await().atMost(PATIENCE).until(() -> !member(leader).leadership().isLeader());
    }

    @Test
    void shouldSendWhatAFollowerMissedWhenItsHostIsConnectedAgain() throws IOException {
        cluster.stop(follower);
        assertThat(member(leader).propose(ByteBuffer.allocate(16))).succeedsWithin(PATIENCE);
        int stopped = follower;
        awaitHibernation();

        cluster.restart(stopped);

        await().atMost(PATIENCE).until(() -> group.journal(stopped).entries().size() == 1);
    }

    @Test
    void shouldNoticeAStoppedFollowerAndCatchItUpWithoutAWrite() throws IOException {
        assertThat(member(leader).propose(ByteBuffer.allocate(16))).succeedsWithin(PATIENCE);
        awaitHibernation();
        group.suspend(follower);
        await().atMost(PATIENCE).until(() -> member(leader).caughtUpFollowers().size() < 2);

        group.resume(follower);

        await().atMost(PATIENCE).until(() -> member(follower)
                .progress()
                .map(GroupProgress::appliedIndex)
                .equals(member(leader).progress().map(GroupProgress::appliedIndex)));
        awaitHibernation();
    }
}
