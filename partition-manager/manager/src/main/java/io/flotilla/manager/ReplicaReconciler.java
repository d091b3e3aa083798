package io.flotilla.manager;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.raft.PeerId;
import java.util.concurrent.ExecutorService;

/**
 * Creates and deletes this broker's replicas to match the metadata. New images and a timer trigger it, and all its
 * actions are idempotent.
 *
 * <p>It deletes the replicas of topics that are not in the image, so the image must be recent enough. After a restart
 * it may not be: a voter starts from its last snapshot, and a replica created since then would look like that of a
 * deleted topic. So nothing is done until the image reaches {@code registrationVersion}, the version returned when this
 * process registered its broker. That response came through the leader after this process started, so every replica
 * found on disk was created from an earlier image. Later replicas are created from images that this process has seen,
 * whose versions never decrease. The cluster id is checked for the same reason.
 *
 * <p>Existing replicas do not wait for any of this: their host opens them from their own files. New replicas do not
 * wait for the deletion of others.
 *
 * <p>Threading: two threads of its own, one that creates replicas, through a pool, and one that deletes them.
 */
public final class ReplicaReconciler implements AutoCloseable {
    /** Creating a replica mostly waits for syncs, which the file system combines. */
    private static final int CREATORS_MAX = 16;

    private final StepLoop loop;
    private final StepLoop cleanup;
    private final Listening listening;
    private final ExecutorService creators;

    private ReplicaReconciler(StepLoop loop, StepLoop cleanup, Listening listening, ExecutorService creators) {
        this.creators = creators;
        this.loop = loop;
        this.cleanup = cleanup;
        this.listening = listening;
    }

    /**
     * Starts the reconciler. The caller closes it before the partition host.
     *
     * @param self this broker's peer, {@code <broker id>-<directory id>}
     * @param clusterId the cluster to which this broker's data directory belongs
     * @param registrationVersion the version in the {@code Accepted} outcome of this process's own
     *     {@code RegisterBroker}
     */
    public static ReplicaReconciler start(
            ClusterMetadata metadata,
            LocalReplicas replicas,
            RemoteOffsets remote,
            PeerId self,
            String clusterId,
            long registrationVersion,
            ReplicaReconcilerSettings settings) {
        // Its queue holds the changes of one step.
        ExecutorService creators = DaemonThreads.pool(CREATORS_MAX, DaemonThreads.named("replica-creations"));
        ReplicaCreations replicaCreations = new ReplicaCreations(metadata, replicas, self, settings, creators);
        long intervalMillis = settings.interval().toMillis();
        StepLoop loop = StepLoop.start(
                "reconciler",
                intervalMillis,
                (nowMillis, wake) -> mayDecide(metadata.image(), clusterId, registrationVersion)
                        ? replicaCreations.step(nowMillis, wake)
                        : intervalMillis);
        ReplicaDeletions deletions = new ReplicaDeletions(replicas, remote, self, settings, loop::wake);
        StepLoop cleanup = StepLoop.start(
                "replica-deletions",
                intervalMillis,
                (nowMillis, wake) -> mayDecide(metadata.image(), clusterId, registrationVersion)
                        ? deletions.step(metadata::image, nowMillis)
                        : intervalMillis);
        Listening listening = PlacementListener.listen(metadata, image -> {
            loop.wake();
            cleanup.wakeFor(image);
        });
        loop.wake(); // for an image that arrived between the first step and the listener's registration
        cleanup.wake();
        return new ReplicaReconciler(loop, cleanup, listening, creators);
    }

    static boolean mayDecide(MetadataImage image, String clusterId, long registrationVersion) {
        return image.version() > 0
                && image.version() >= registrationVersion
                && image.clusterId().equals(clusterId);
    }

    /** Waits for the changes in progress. May be called twice. */
    @Override
    public void close() {
        listening.close();
        loop.close();
        cleanup.close();
        creators.shutdown();
    }
}
