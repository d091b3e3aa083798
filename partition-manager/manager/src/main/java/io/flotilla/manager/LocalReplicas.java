package io.flotilla.manager;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.LogSample;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.MemberOrigin;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The operations that the manager needs on this broker's replicas. */
public interface LocalReplicas {
    /**
     * Returns the incarnation of every replica on disk, including failed ones. One whose {@link #recover} has not
     * finished counts as the previous incarnation.
     */
    Map<PartitionId, Integer> incarnations();

    /** As {@link PartitionHost#changes}. */
    long changes();

    /** Returns every replica on disk, including failed ones. */
    default Set<PartitionId> present() {
        return incarnations().keySet();
    }

    /** Leader epochs of the partitions that this broker leads and is ready to serve. */
    Map<PartitionId, Integer> led();

    /** Returns the committed voters of a group, or empty if this broker does not lead it. */
    Optional<List<Peer>> voters(PartitionId id);

    /**
     * Returns the followers that could take over a group's leadership immediately; none if this broker does not lead
     * it.
     */
    Set<PeerId> caughtUpFollowers(PartitionId id);

    /** Replaces the voters of a group that this broker leads; fails if {@code expected} are no longer its voters. */
    CompletableFuture<Void> changeVoters(PartitionId id, List<Peer> expected, List<Peer> wanted);

    /** Transfers this broker's leadership to another voter. */
    CompletableFuture<Void> transferLeadership(PartitionId id, PeerId target);

    /** Creates a replica that joins an existing group. An existing replica is left unchanged. */
    void join(PartitionId id, int incarnation, PartitionSettings settings) throws IOException;

    /** Makes a replica bootstrap a new incarnation of its partition with all its records. Idempotent. */
    void recover(PartitionId id, int incarnation, int epochMin) throws IOException;

    /** Returns the log end offset with which a replica bootstrapped its incarnation, or empty if it did not. */
    OptionalLong recoveredEndOffset(PartitionId id);

    /** Returns a replica's high watermark, or 0 for an unknown replica. */
    long highWatermark(PartitionId id);

    /** As {@link Partition#sampleAt}. An unknown replica counts as empty. */
    LogSample sampleAt(PartitionId id, long offset);

    /** Stops a replica and quarantines its files for the operator. Unknown replicas are ignored. */
    void quarantine(PartitionId id) throws IOException;

    /**
     * Creates a replica of a new group. An existing replica is left unchanged.
     *
     * @param peers the group's initial members, the same on each of them
     */
    void create(PartitionId id, PartitionSettings settings, List<Peer> peers, MemberOrigin origin) throws IOException;

    /** Changes a replica's size limits; a new segment size takes effect through its leader. Unknown replicas are ignored. */
    void setLimits(PartitionId id, PartitionSettings limits);

    /** Notifies the listeners of a replica. Unknown replicas are ignored. */
    void wake(PartitionId id);

    /** Deletes a replica and its files. Unknown replicas are ignored. */
    void delete(PartitionId id) throws IOException;

    /** Adapts a partition host, which must have been attached. */
    static LocalReplicas of(PartitionHost host) {
        return new LocalReplicas() {
            @Override
            public long changes() {
                return host.changes();
            }

            @Override
            public Map<PartitionId, Integer> incarnations() {
                return host.incarnations();
            }

            @Override
            public Map<PartitionId, Integer> led() {
                Map<PartitionId, Integer> led = new HashMap<>();
                for (Partition partition : host.all()) {
                    Leadership leadership = partition.leadership();
                    if (leadership.isLeader() && leadership.ready()) {
                        led.put(partition.id(), Math.toIntExact(leadership.term()));
                    }
                }
                return led;
            }

            @Override
            public Optional<List<Peer>> voters(PartitionId id) {
                return host.find(id).flatMap(Partition::voters);
            }

            @Override
            public Set<PeerId> caughtUpFollowers(PartitionId id) {
                return host.find(id).map(Partition::caughtUpFollowers).orElse(Set.of());
            }

            @Override
            public CompletableFuture<Void> changeVoters(PartitionId id, List<Peer> expected, List<Peer> wanted) {
                return host.find(id)
                        .map(led -> led.changeVoters(expected, wanted))
                        .orElseGet(() -> gone(id));
            }

            @Override
            public CompletableFuture<Void> transferLeadership(PartitionId id, PeerId target) {
                return host.find(id).map(led -> led.transferLeadership(target)).orElseGet(() -> gone(id));
            }

            private CompletableFuture<Void> gone(PartitionId id) {
                return CompletableFuture.failedFuture(
                        new Refused(ErrorCode.BROKER_NOT_AVAILABLE, "this broker has no replica of partition " + id));
            }

            @Override
            public void join(PartitionId id, int incarnation, PartitionSettings settings) throws IOException {
                host.join(id, incarnation, settings);
            }

            @Override
            public void recover(PartitionId id, int incarnation, int epochMin) throws IOException {
                host.recover(id, incarnation, epochMin);
            }

            @Override
            public OptionalLong recoveredEndOffset(PartitionId id) {
                return host.recoveredEndOffset(id);
            }

            @Override
            public long highWatermark(PartitionId id) {
                return host.find(id).map(Partition::highWatermark).orElse(0L);
            }

            @Override
            public LogSample sampleAt(PartitionId id, long offset) {
                return host.find(id).map(replica -> replica.sampleAt(offset)).orElse(LogSample.EMPTY);
            }

            @Override
            public void quarantine(PartitionId id) throws IOException {
                host.quarantine(id);
            }

            @Override
            public void create(PartitionId id, PartitionSettings settings, List<Peer> peers, MemberOrigin origin)
                    throws IOException {
                host.create(id, settings, peers, origin);
            }

            @Override
            public void setLimits(PartitionId id, PartitionSettings limits) {
                host.resizeSegments(id, limits.segmentBytesMax());
                host.setBatchBytesMax(id, limits.batchBytesMax());
            }

            @Override
            public void wake(PartitionId id) {
                host.wakeListeners(id);
            }

            @Override
            public void delete(PartitionId id) throws IOException {
                host.delete(id);
            }
        };
    }
}
