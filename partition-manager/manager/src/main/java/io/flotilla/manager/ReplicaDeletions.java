package io.flotilla.manager;

import io.flotilla.manager.ReplicaChanges.Change;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Deletes the replicas that the image no longer assigns to this broker. It deletes one per step: each may take as long
 * as its member needs to stop, and meanwhile a newer image may assign the next one again.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time, and other threads may create replicas meanwhile.
 */
final class ReplicaDeletions {
    private static final int PER_STEP = 1;

    private final LocalReplicas replicas;
    private final PeerId self;
    private final Runnable onDeleted;
    private final ReplicaChanges changes;
    private final ChangeTracker tracker = new ChangeTracker();
    private final long intervalMillis;

    /**
     * @param onDeleted called after each deletion, since a partition that was assigned again meanwhile can now be
     *     created
     */
    ReplicaDeletions(LocalReplicas replicas, PeerId self, ReplicaReconcilerSettings settings, Runnable onDeleted) {
        this.replicas = replicas;
        this.self = self;
        this.onDeleted = onDeleted;
        this.changes = new ReplicaChanges(PER_STEP, settings, Runnable::run);
        this.intervalMillis = settings.interval().toMillis();
    }

    /**
     * Deletes the next replica that is due.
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
        List<Change> unwanted = ReplicaPlan.deletes(newest.get(), self, present).stream()
                .map(id -> new Change("delete", id, () -> delete(id)))
                .toList();
        tracker.passed(unwanted.isEmpty());
        return changes.execute(unwanted, nowMillis);
    }

    private void delete(PartitionId id) throws IOException {
        replicas.delete(id);
        onDeleted.run();
    }
}
