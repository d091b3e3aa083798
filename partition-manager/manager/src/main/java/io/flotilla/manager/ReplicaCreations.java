package io.flotilla.manager;

import io.flotilla.manager.ReplicaChanges.Change;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Creates, recovers and quarantines replicas as the image requires, a bounded number per step. {@link ReplicaDeletions}
 * deletes the unassigned ones.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class ReplicaCreations {
    private static final long CLAIM_RETRY_MILLIS = 1_000;

    private final ClusterMetadata metadata;
    private final ReplicaClaims claims;
    private final LocalReplicas replicas;
    private final PeerId self;
    private final TopicChangeNotifier notifier;
    private final ReplicaChanges changes;
    private final ChangeTracker tracker = new ChangeTracker();
    private final long intervalMillis;

    /** @param threads runs the changes of a step, which may overlap */
    ReplicaCreations(
            ClusterMetadata metadata,
            LocalReplicas replicas,
            PeerId self,
            ReplicaReconcilerSettings settings,
            Executor threads) {
        this.metadata = metadata;
        this.claims = new ReplicaClaims(metadata, self);
        this.replicas = replicas;
        this.self = self;
        this.notifier = new TopicChangeNotifier(replicas);
        this.changes = new ReplicaChanges(settings.changesPerStepMax(), settings, threads);
        this.intervalMillis = settings.interval().toMillis();
    }

    /**
     * Executes the changes that are due, and notifies replicas of changes to their topics.
     *
     * @param nowMillis from a monotonic clock
     * @param wake requests another step
     * @return milliseconds until the next step has work, 0 if there is more now
     */
    long step(long nowMillis, Runnable wake) {
        if (!tracker.needsPass(metadata.image(), replicas.changes())) {
            return intervalMillis;
        }
        Map<PartitionId, Integer> present = replicas.incarnations();
        MetadataImage image = metadata.image(); // after the replicas, see ReplicaPlan.between
        notifier.notifyReplicas(image, present.keySet());
        ReplicaPlan plan = ReplicaPlan.between(image, self, present);
        boolean allClaimed = claims.step(image, present.keySet(), wake);
        List<Change> wanted = changesOf(plan, image);
        tracker.passed(allClaimed && wanted.isEmpty());
        long pauseMillis =
                Math.min(changes.execute(wanted, nowMillis), allClaimed ? intervalMillis : CLAIM_RETRY_MILLIS);
        return hasQuarantined(plan) ? 0 : pauseMillis;
    }

    private List<Change> changesOf(ReplicaPlan plan, MetadataImage image) {
        List<Change> wanted = new ArrayList<>();
        plan.recoveries()
                .forEach(recovery -> wanted.add(new Change("recover", recovery.id(), () -> recover(recovery))));
        plan.quarantines().forEach(id -> wanted.add(new Change("quarantine", id, () -> replicas.quarantine(id))));
        for (ReplicaPlan.Creation creation : plan.creates()) {
            claims.originOf(image, creation.id())
                    .ifPresent(origin -> wanted.add(new Change(
                            "create",
                            creation.id(),
                            () -> replicas.create(creation.id(), creation.settings(), creation.peers(), origin))));
        }
        plan.joins()
                .forEach(joining -> wanted.add(new Change(
                        "join",
                        joining.id(),
                        () -> replicas.join(joining.id(), joining.incarnation(), joining.settings()))));
        return wanted;
    }

    /** An empty restart is a recovery from a new, empty replica. After a failure it is repeated from its first step. */
    private void recover(ReplicaPlan.Recovery recovery) throws IOException {
        if (recovery.empty().isPresent()) {
            replicas.quarantine(recovery.id());
            replicas.join(
                    recovery.id(), recovery.incarnation() - 1, recovery.empty().get());
        }
        replicas.recover(recovery.id(), recovery.incarnation(), recovery.epochMin());
    }

    /** Returns whether replicas were quarantined, which this broker may now have to recreate. */
    private boolean hasQuarantined(ReplicaPlan plan) {
        return plan.quarantines().stream().anyMatch(id -> !changes.hasFailed(id));
    }
}
