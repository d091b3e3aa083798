package io.flotilla.manager;

import io.flotilla.manager.ReplicaChanges.Change;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.raftlog.partition.LogSample;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the replicas that the image no longer assigns to this broker. It deletes one per step: each may take as long
 * as its member needs to stop, and meanwhile a newer image may assign the next one again.
 *
 * <p>After a cluster recovery or a restore from snapshots, the metadata can be older than this broker's disk. So a replica that
 * is already unassigned when the broker starts is deleted only if its topic is known to be purged, or if a voter has at least as
 * many records and does not differ at this replica's last one. Otherwise it is quarantined.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time, and other threads may create replicas meanwhile.
 */
final class ReplicaDeletions {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDeletions.class);
    private static final int PER_STEP = 1;

    private final LocalReplicas replicas;
    private final RemoteOffsets remote;
    private final PeerId self;
    private final Runnable onDeleted;
    private final ReplicaChanges changes;
    private final ChangeTracker tracker = new ChangeTracker();
    private final long intervalMillis;

    /** The replicas that no image has assigned to this broker since it started, and whose topics are not known to be purged. */
    private final Set<PartitionId> unexplained;

    /**
     * @param onDeleted called after each deletion, since a partition that was assigned again meanwhile can now be
     *     created
     */
    ReplicaDeletions(
            LocalReplicas replicas,
            RemoteOffsets remote,
            PeerId self,
            ReplicaReconcilerSettings settings,
            Runnable onDeleted) {
        this.replicas = replicas;
        this.remote = remote;
        this.unexplained = new HashSet<>(replicas.present());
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
        MetadataImage image = newest.get();
        List<PartitionId> unassigned = ReplicaPlan.deletes(image, self, present);
        unexplained.retainAll(new HashSet<>(unassigned));
        Set<UUID> purged = new HashSet<>(image.usedIds().ids());
        unexplained.removeIf(id -> purged.contains(id.topicId()));
        List<Change> unwanted = unassigned.stream()
                .map(id -> new Change("delete", id, () -> remove(image, id, present.getOrDefault(id, 0))))
                .toList();
        tracker.passed(unwanted.isEmpty());
        return changes.execute(unwanted, nowMillis);
    }

    private void remove(MetadataImage image, PartitionId id, int incarnation) throws IOException {
        if (!unexplained.contains(id) || isOnAVoter(image, id, incarnation)) {
            replicas.delete(id);
        } else {
            LOG.error(
                    "quarantining a replica that the metadata does not assign to this broker; the metadata may be older than"
                            + " this disk, so export its records if you need them partition={}",
                    id);
            replicas.quarantine(id);
        }
        onDeleted.run();
    }

    /** @throws IOException if that depends on a voter that does not respond */
    private boolean isOnAVoter(MetadataImage image, PartitionId id, int incarnation) throws IOException {
        List<PeerId> voters = image.keptPartition(id)
                .filter(assigned -> assigned.incarnation() == incarnation)
                .map(PartitionAssignment::voters)
                .orElse(List.of());
        long last = replicas.highWatermark(id) - 1;
        LogSample own = replicas.sampleAt(id, last);
        int responses = 0;
        for (PeerId voter : voters) {
            Optional<LogSample> theirs = voter.nodeId() == self.nodeId()
                    ? Optional.empty()
                    : remote.sampleAt(voter.nodeId(), id.groupId(incarnation), last);
            if (theirs.isPresent() && theirs.get().covers(own)) {
                return true;
            }
            responses += theirs.isPresent() ? 1 : 0;
        }
        if (!voters.isEmpty() && responses <= voters.size() / 2) {
            throw new IOException("it is kept until one of the voters " + voters + " confirms that it has the records");
        }
        return false;
    }
}
