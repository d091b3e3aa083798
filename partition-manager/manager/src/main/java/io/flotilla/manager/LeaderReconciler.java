package io.flotilla.manager;

import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.raft.PeerId;
import java.util.function.Predicate;

/**
 * Reconciles the groups that this broker leads with the metadata: it changes their voters for reassignments, and
 * balances leaders by transferring leaderships to the brokers that should have them. No broker commands another, so a
 * reassignment continues whichever broker fails.
 *
 * <p>Threading: one thread of its own.
 */
public final class LeaderReconciler implements AutoCloseable {
    private final StepLoop loop;
    private final Listening listening;

    private LeaderReconciler(StepLoop loop, Listening listening) {
        this.loop = loop;
        this.listening = listening;
    }

    /**
     * Starts the reconciler. The caller closes it before the partition host, and before it transfers its leaderships
     * for a graceful shutdown.
     *
     * @param self this broker's peer
     * @param eligible whether this broker may keep its leaderships, or another may get some, if it is in service; must not block
     */
    public static LeaderReconciler start(
            ClusterMetadata metadata,
            LocalReplicas replicas,
            PeerId self,
            Predicate<PeerId> eligible,
            LeaderReconcilerSettings settings) {
        LeaderReconcilerSteps steps = new LeaderReconcilerSteps(replicas, self, eligible, settings);
        StepLoop loop = StepLoop.start(
                "leader-work",
                settings.interval().toMillis(),
                (nowMillis, wake) -> steps.step(metadata.image(), nowMillis, wake));
        Listening listening = PlacementListener.listen(metadata, loop::wakeFor);
        loop.wake(); // for an image that arrived between the first step and the listener's registration
        return new LeaderReconciler(loop, listening);
    }

    /** May be called twice. */
    @Override
    public void close() {
        listening.close();
        loop.close();
    }
}
