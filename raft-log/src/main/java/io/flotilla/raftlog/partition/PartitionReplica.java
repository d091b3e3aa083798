package io.flotilla.raftlog.partition;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.compaction.CompactionOrders;
import io.flotilla.raftlog.partition.rules.AppendTimes;
import io.flotilla.raftlog.partition.rules.LeaderEpochs;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.segment.SegmentDescription;
import io.flotilla.raftlog.segment.SegmentedLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica as its callers see it, for as long as its folder exists: its member of the group and its open log come and go
 * below. {@link AppliedLog} answers its readers, {@link Proposals} brings into the log what its callers want there.
 *
 * <p>Threading: safe for all threads; what is known is in volatile fields, each replaced as a whole.
 */
final class PartitionReplica implements Partition, PartitionState.Owner, AppliedLog.Owner {
    private static final Logger log = LoggerFactory.getLogger(PartitionReplica.class);

    private final PartitionId id;
    private final int incarnation;
    private final GroupId groupId;
    private final Listeners listeners;
    private final AppliedLog applied;
    private final Proposals proposals;
    private volatile PartitionSettings settings;
    private volatile @Nullable ReplicatedGroup group;
    private volatile @Nullable Throwable failure;
    private volatile boolean listed;
    private volatile boolean abandoned;
    private volatile Leadership lastLeadership = Leadership.UNKNOWN;

    PartitionReplica(
            PartitionId id,
            int incarnation,
            PartitionSettings settings,
            StorageSettings storage,
            SteadyClock clock,
            IntSupplier featureLevel) {
        this.id = id;
        this.incarnation = incarnation;
        this.groupId = id.groupId(incarnation);
        this.settings = settings;
        this.listeners = new Listeners(id);
        this.applied = new AppliedLog(this);
        this.proposals = new Proposals(id, storage, clock, featureLevel, this::refusal, this::propose);
    }

    /** Gives the replica its member of the group. */
    void attach(ReplicatedGroup member) {
        group = member;
        listed = true;
        notifyListeners();
    }

    /** Takes the replica's member away; it serves nothing until {@link #resuming} and {@link #attach}. */
    void pause(Throwable reason) {
        synchronized (this) {
            if (failure == null) {
                failure = reason;
            }
        }
        group = null;
        proposals.failWaiting(storageFailure());
        notifyListeners();
    }

    /** From now on the replica is as good as one that was just found in its folder. */
    void resuming() {
        synchronized (this) {
            failure = null;
        }
    }

    boolean isAttached() {
        return group != null;
    }

    /** Whether it has ever had its group or failed. Until then whoever wants it has to create it again. */
    boolean isListed() {
        return listed;
    }

    /** Learns its settings, when a damaged checkpoint has kept them from it until now. */
    synchronized void learn(PartitionSettings known) {
        settings = known;
    }

    /** From now on this replica accepts batches up to so many bytes while it leads; returns whether that is news. */
    synchronized boolean limitBatches(int bytesMax) {
        PartitionSettings before = settings;
        settings = before.withBatchBytesMax(bytesMax);
        return !before.equals(settings);
    }

    /** Has a checkpoint of what is applied now taken soon. */
    @SuppressWarnings("FutureReturnValueIgnored") // the member tells of a failure itself
    void renewCheckpoint() {
        ReplicatedGroup member = group;
        if (member != null) {
            member.checkpoint();
        }
    }

    @Override
    public PartitionId id() {
        return id;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    /** The Raft group it belongs to. */
    GroupId groupId() {
        return groupId;
    }

    @Override
    public PartitionSettings settings() {
        return settings;
    }

    @Override
    public Leadership leadership() {
        ReplicatedGroup member = group;
        Leadership newest = member == null ? lastLeadership : member.leadership();
        return failure == null
                ? newest
                : new Leadership(Leadership.Role.STOPPED, newest.term(), Optional.empty(), false);
    }

    @Override
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public long logStartOffset() {
        return applied.startOffset();
    }

    @Override
    public long highWatermark() {
        return applied.highWatermark();
    }

    @Override
    public Optional<LeaderEpochs.EpochEnd> endOfEpoch(int leaderEpoch) {
        return leaderEpoch > leadership().term() ? Optional.empty() : applied.endOfEpoch(leaderEpoch);
    }

    @Override
    public OptionalInt epochAt(long offset) {
        return applied.epochAt(offset);
    }

    @Override
    public long appliedIndex() {
        return applied.appliedIndex();
    }

    @Override
    public CompletableFuture<AppendResult> append(ByteBuffer batch) {
        return proposals.append(batch, settings.batchBytesMax());
    }

    /** Why this replica takes no proposals now. */
    private Optional<LogException> refusal() {
        if (failure != null) {
            return Optional.of(storageFailure());
        }
        Leadership now = leadership();
        if (!now.isLeader()) {
            return Optional.of(notLeader(now));
        }
        return now.ready()
                ? Optional.empty()
                : Optional.of(new Refused(
                        ErrorCode.LEADER_NOT_READY,
                        "leader of partition " + id + " is still applying its log; try again"));
    }

    CompletableFuture<ByteBuffer> propose(ByteBuffer entry) {
        ReplicatedGroup member = group;
        return member == null ? CompletableFuture.failedFuture(notLeader(lastLeadership)) : member.propose(entry);
    }

    @Override
    public CompletableFuture<Long> advanceLogStart(long offset) {
        return proposals.advanceLogStart(offset, applied);
    }

    private NotLeader notLeader(Leadership now) {
        Optional<Integer> leader = now.leader().map(PeerId::nodeId);
        return new NotLeader(
                "this broker does not lead partition " + id + "; leader of term " + now.term() + " is "
                        + leader.map(broker -> "broker " + broker).orElse("not known"),
                (int) now.term(),
                leader);
    }

    @Override
    public Refused storageFailure() {
        Throwable cause = failure;
        return new Refused(
                ErrorCode.STORAGE_FAILURE,
                "replica of partition " + id + " on this broker "
                        + (cause == null ? "is not open" : "has failed: " + cause.getMessage()),
                Map.of(),
                cause);
    }

    @Override
    public FetchedBatches read(long offset, int maxBytes) {
        return applied.read(offset, maxBytes);
    }

    @Override
    public LocatedBatches locate(long offset, int maxBytes) {
        return applied.locate(offset, maxBytes);
    }

    @Override
    public Optional<TimestampedOffset> firstAtOrAfter(long timestampMillis) {
        return applied.firstAtOrAfter(timestampMillis);
    }

    @Override
    public Optional<TimestampedOffset> latestByTime() {
        return applied.latestByTime();
    }

    @Override
    public OptionalLong batchTimestamp(long offset) {
        return applied.batchTimestamp(offset);
    }

    @Override
    public Optional<LogRecord> newestOf(byte[] key) {
        return applied.newestOf(key);
    }

    @Override
    public void orders(CompactionOrders newest) {
        applied.orders(newest);
    }

    /** What it has applied, for those who look after its files. */
    AppliedLog applied() {
        return applied;
    }

    ReplicaStatistics statistics() {
        List<SegmentDescription> files = applied.segments();
        return new ReplicaStatistics(
                id,
                leadership(),
                Optional.ofNullable(failure),
                applied.startOffset(),
                applied.highWatermark(),
                files.stream().mapToLong(SegmentDescription::bytes).sum(),
                files.size(),
                proposals.pendingBytes(),
                Optional.ofNullable(group).flatMap(ReplicatedGroup::progress));
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        ReplicatedGroup member = group;
        if (failure != null) {
            return CompletableFuture.failedFuture(storageFailure());
        }
        return member == null ? CompletableFuture.failedFuture(notLeader(lastLeadership)) : member.readBarrier();
    }

    @Override
    public CompletableFuture<Void> transferLeadership(PeerId target) {
        ReplicatedGroup member = group;
        return member == null
                ? CompletableFuture.failedFuture(notLeader(lastLeadership))
                : member.transferLeadership(target);
    }

    @Override
    public Optional<List<Peer>> voters() {
        ReplicatedGroup member = group;
        return member == null ? Optional.empty() : member.committedPeers();
    }

    @Override
    public Set<PeerId> followersInStep() {
        ReplicatedGroup member = group;
        return member == null ? Set.of() : member.followersInStep();
    }

    @Override
    public CompletableFuture<Void> changeVoters(List<Peer> expected, List<Peer> wanted) {
        ReplicatedGroup member = group;
        return member == null
                ? CompletableFuture.failedFuture(notLeader(lastLeadership))
                : member.changePeers(expected, wanted);
    }

    @Override
    public Listening listen(Runnable listener) {
        return listeners.add(listener);
    }

    void notifyListeners() {
        listeners.call();
    }

    @Override
    public void opened(SegmentedLog opened, LogPosition position) {
        applied.opened(opened, position);
        log.info(
                "opened replica partition={} highWatermark={} appliedIndex={}",
                id,
                applied.highWatermark(),
                applied.appliedIndex());
        notifyListeners();
    }

    @Override
    public void epochs(LeaderEpochs newest) {
        applied.epochs(newest);
    }

    @Override
    public void appendTimes(AppendTimes newest) {
        applied.appendTimes(newest);
    }

    @Override
    public void advanced(LogPosition position) {
        applied.advanced(position);
        notifyListeners();
    }

    @Override
    public void leadershipChanged(Leadership leadership) {
        Leadership before = lastLeadership;
        lastLeadership = leadership;
        if (leadership.isLeader() != before.isLeader()) {
            log.info(
                    "{} partition={} term={}",
                    leadership.isLeader() ? "became leader" : "lost leadership",
                    id,
                    leadership.term());
        }
        if (!leadership.isLeader()) {
            proposals.failWaiting(notLeader(leadership));
        }
        notifyListeners();
    }

    @Override
    public void failed(Throwable cause) {
        synchronized (this) {
            if (failure != null) {
                return;
            }
            failure = cause;
        }
        listed = true;
        log.error("replica failed partition={}", id, cause);
        ReplicatedGroup member = group;
        if (member != null) {
            member.stop(cause); // else it would go on voting until the next entry
        }
        proposals.failWaiting(storageFailure());
        notifyListeners();
    }

    @Override
    public boolean hasFailed() {
        return failure != null;
    }

    /** From now on its state is closed as the end of the process would leave it. */
    void abandon() {
        abandoned = true;
    }

    @Override
    public boolean isAbandoned() {
        return abandoned;
    }

    @Override
    public void closed() {
        applied.closed();
        proposals.failWaiting(storageFailure());
        notifyListeners();
    }
}
