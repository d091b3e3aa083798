package io.flotilla.manager.controller;

import io.flotilla.manager.ClusterMetadata;
import io.flotilla.manager.StepLoop;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.function.Predicate;

/**
 * The cluster controller, which is active on the broker that leads the metadata. It fences brokers whose heartbeats
 * stop, drives long-running operations, replaces lost replicas, and updates the metadata's own voters. It only writes
 * decisions to the metadata; brokers act on them independently.
 *
 * <p>Threading: two threads of its own, since a change of the metadata voters can take long.
 */
public final class Controller implements AutoCloseable {
    private final StepLoop loop;
    private final StepLoop voters;
    private final Listening listening;

    private Controller(StepLoop loop, StepLoop voters, Listening listening) {
        this.loop = loop;
        this.voters = voters;
        this.listening = listening;
    }

    /**
     * Starts the controller. It is idle while this broker does not lead the metadata.
     *
     * @param group the metadata's Raft group
     * @param self this broker's peer
     * @param eligible whether this broker may keep its leaderships, or another may get some, if it is in service; must not block
     * @param brokerHeartbeatTracker receives the brokers' heartbeats, timed by {@link #nowMillis}
     * @param clock the cluster time, by which dead brokers are replaced
     */
    public static Controller start(
            ClusterMetadata metadata,
            MetadataGroup group,
            PeerId self,
            Predicate<PeerId> eligible,
            BrokerHeartbeatTracker brokerHeartbeatTracker,
            SteadyClock clock,
            ControllerSettings settings) {
        ControllerSteps steps = new ControllerSteps(
                metadata,
                group::isReadyLeader,
                () -> group.committedVoters()
                        .map(peers -> peers.stream().map(Peer::id).toList()),
                self,
                group::caughtUpVoters,
                brokerHeartbeatTracker,
                clock,
                settings);
        MetadataVoterSteps voterSteps = new MetadataVoterSteps(group, self, eligible, settings);
        StepLoop loop = StepLoop.start("controller", settings.interval().toMillis(), steps::step);
        StepLoop voters = StepLoop.start(
                "metadata-voters",
                settings.interval().toMillis(),
                (nowMillis, wake) -> voterSteps.step(metadata.image(), nowMillis, wake));
        Listening listening = metadata.listen(image -> {
            loop.wakeFor(image);
            voters.wake();
        });
        return new Controller(loop, voters, listening);
    }

    /** Returns the controller's monotonic time. */
    public static long nowMillis() {
        return StepLoop.nowMillis();
    }

    /** May be called twice. */
    @Override
    public void close() {
        listening.close();
        loop.close();
        voters.close();
    }
}
