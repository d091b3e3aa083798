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
import java.util.function.Supplier;

/**
 * Creates, recovers and quarantines replicas as the image requires, a bounded number per step. {@link ReplicaDeletions}
 * deletes the unassigned ones.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class ReplicaCreations {
    private final LocalReplicas replicas;
    private final PeerId self;
    private final TopicChangeNotifier notifier;
    private final ReplicaChanges changes;
    private final ChangeTracker tracker = new ChangeTracker();
    private final long intervalMillis;

    /** @param threads runs the changes of a step, which may overlap */
    ReplicaCreations(LocalReplicas replicas, PeerId self, ReplicaReconcilerSettings settings, Executor threads) {
        this.replicas = replicas;
        this.self = self;
        this.notifier = new TopicChangeNotifier(replicas);
        this.changes = new ReplicaChanges(settings.changesPerStepMax(), settings, threads);
        this.intervalMillis = settings.interval().toMillis();
    }

    /**
     * Executes the changes that are due, and notifies replicas of changes to their topics.
     *
     * @param newest supplies the image; it is read after the replicas, see {@link ReplicaPlan#between}
     * @param nowMillis from a monotonic clock
     * @return milliseconds until the next step has work, 0 if there is more now
     */
    long step(Supplier<MetadataImage> newest, long nowMillis) {
        if (!tracker.needsPass(newest.get(), replicas.changes())) {
            return intervalMillis;
        }
        Map<PartitionId, Integer> present = replicas.incarnations();
        MetadataImage image = newest.get();
        notifier.notifyReplicas(image, present.keySet());
        ReplicaPlan plan = ReplicaPlan.between(image, self, present);
        List<Change> wanted = changesOf(plan);
        tracker.passed(wanted.isEmpty());
        long pauseMillis = changes.execute(wanted, nowMillis);
        return hasQuarantined(plan) ? 0 : pauseMillis;
    }

    private List<Change> changesOf(ReplicaPlan plan) {
        List<Change> wanted = new ArrayList<>();
        plan.recoveries()
                .forEach(recovery -> wanted.add(new Change("recover", recovery.id(), () -> recover(recovery))));
        plan.quarantines().forEach(id -> wanted.add(new Change("quarantine", id, () -> replicas.quarantine(id))));
        plan.creates()
                .forEach(creation -> wanted.add(new Change(
                        "create",
                        creation.id(),
                        () -> replicas.create(creation.id(), creation.settings(), creation.peers()))));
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
