package io.flotilla.raftlog.partition.replica;

import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.compaction.CompactionState;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.ArchiveAccess;
import io.flotilla.raftlog.partition.FetchedBatches;
import io.flotilla.raftlog.partition.LocatedBatches;
import io.flotilla.raftlog.partition.LogSample;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.ReplicaStatistics;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.TimestampedOffset;
import io.flotilla.raftlog.partition.ValidBatch;
import io.flotilla.raftlog.partition.rules.AppendTimes;
import io.flotilla.raftlog.partition.rules.LeaderEpochs;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import io.flotilla.raftlog.partition.rules.PartitionRules;
import io.flotilla.raftlog.partition.rules.ProducerStateEntry;
import io.flotilla.raftlog.partition.rules.TransactionTable;
import io.flotilla.raftlog.partition.state.Checkpoint;
import io.flotilla.raftlog.partition.state.PartitionStateMachine;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.MemberOrigin;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.segment.SegmentDescription;
import io.flotilla.raftlog.segment.SegmentedLog;
import io.flotilla.raftlog.share.ShareChange;
import io.flotilla.raftlog.share.ShareTable;
import io.flotilla.raftlog.transaction.LogTransactions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The implementation of {@link Partition}. It lives as long as the replica's directory, while its Raft member and its
 * open log can be replaced. {@link TieredLog} serves reads; appends go through {@link BatchCoalescer} and
 * {@link EntryProposer} to the {@link GroupHandle}.
 *
 * <p>Threading: thread-safe; the state is in volatile fields, each replaced as a whole.
 */
final class PartitionReplica implements Partition, PartitionStateMachine.Owner, AppliedLog.Owner {
    private static final Logger log = LoggerFactory.getLogger(PartitionReplica.class);

    private final CompactionHold compactionHold = new CompactionHold();
    private final PartitionId id;
    private final int incarnation;
    private final GroupId groupId;
    private final PartitionListeners partitionListeners;
    private final AppliedLog applied;
    private final TieredLog tiered;
    private final ArchivableReplica archivable;
    private final GroupHandle group;
    private final EntryProposer proposer;
    private final BatchCoalescer batchCoalescer;
    private volatile PartitionSettings settings;
    private volatile Supplier<PartitionRules.State> rules = () -> PartitionRules.State.EMPTY;
    private volatile Runnable changed = () -> {};
    private volatile ShareTable shares = ShareTable.NONE;
    private volatile boolean listed;
    private volatile boolean abandoned;
    private volatile MemberOrigin origin = MemberOrigin.UNKNOWN;

    PartitionReplica(
            PartitionId id,
            int incarnation,
            PartitionSettings settings,
            StorageSettings storage,
            SteadyClock clock,
            IntSupplier featureLevel,
            ArchiveAccess archive) {
        this.id = id;
        this.incarnation = incarnation;
        this.groupId = id.groupId(incarnation);
        this.settings = settings;
        this.partitionListeners = new PartitionListeners(id);
        this.applied = new AppliedLog(this);
        this.tiered = new TieredLog(applied, archive::reader, partitionListeners::fire);
        this.archivable = new ArchivableReplica(this, archive.pins());
        this.group = new GroupHandle(id);
        this.proposer = new EntryProposer(id, storage, clock, featureLevel, group);
        this.batchCoalescer = new BatchCoalescer(storage, proposer::append, System::nanoTime);
    }

    /** Sets the callback for the events that {@link PartitionHost#changes} counts. */
    void onChange(Runnable callback) {
        changed = callback;
    }

    void setOrigin(MemberOrigin known) {
        origin = known;
    }

    @Override
    public MemberOrigin origin() {
        return origin;
    }

    /** Attaches the replica's Raft member. */
    void attach(ReplicatedGroup member) {
        group.attach(member);
        listed = true;
        changed.run();
        notifyListeners();
    }

    /** Detaches the Raft member. The replica serves nothing until {@link #clearFailure} and {@link #attach}. */
    void pause(Throwable reason) {
        group.fail(reason);
        group.detach();
        changed.run();
        batchCoalescer.failWaiting(storageFailure());
        notifyListeners();
    }

    /** Lists a new replica whose Raft member only a recovery can create. */
    void awaitRecovery() {
        listed = true;
        pause(new IOException("it was restored from a backup, and its Raft group is being created"));
    }

    /** Changes the reason why the replica has stopped, unless it has changed meanwhile. */
    void replaceFailure(Throwable expected, Throwable cause) {
        group.replaceFailure(expected, cause);
    }

    /** Resets the replica to the state of one that was just loaded from its directory. */
    void clearFailure() {
        if (origin == MemberOrigin.NEW) { // its next member may have lost entries
            origin = MemberOrigin.UNKNOWN;
        }
        group.clearFailure();
        changed.run();
    }

    boolean isAttached() {
        return group.member().isPresent();
    }

    /** Returns whether the replica has ever been attached or has failed. Until then, callers must create it again. */
    boolean isListed() {
        return listed;
    }

    /** Restores the settings that a damaged checkpoint had made unavailable. */
    synchronized void restoreSettings(PartitionSettings known) {
        settings = known;
    }

    /** Sets the largest batch that this replica accepts as leader, and returns whether the value changed. */
    synchronized boolean setBatchBytesMax(int bytesMax) {
        PartitionSettings before = settings;
        settings = before.withBatchBytesMax(Math.min(bytesMax, before.segmentBytesMax()));
        return !before.equals(settings);
    }

    /** As {@link PartitionHost#resizeSegments}. */
    void resizeSegments(int bytesMax) {
        synchronized (this) {
            settings = settings.withSegmentBytesMax(bytesMax);
        }
        if (applied.needsResizeTo(bytesMax) && group.refusal().isEmpty()) {
            var _ = proposer.resizeSegments(bytesMax); // the next call repeats a proposal that fails
            changed.run();
        }
    }

    /** Requests a checkpoint of the applied state. */
    void requestCheckpoint() {
        var _ = group.call(ReplicatedGroup::checkpoint); // the member reports a failure itself
    }

    @Override
    public PartitionId id() {
        return id;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    /** Returns the id of its Raft group. */
    GroupId groupId() {
        return groupId;
    }

    @Override
    public PartitionSettings settings() {
        return settings;
    }

    @Override
    public Leadership leadership() {
        return group.leadership();
    }

    @Override
    public Optional<Throwable> failure() {
        return group.failure();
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
    public LogSample sampleAt(long offset) {
        return new LogSample(highWatermark(), epochAt(offset), applied.batchCrc(offset));
    }

    @Override
    public long appliedIndex() {
        return applied.appliedIndex();
    }

    @Override
    public CompletableFuture<AppendResult> append(ValidBatch valid) {
        Optional<LogException> refused = group.refusal();
        return refused.isPresent()
                ? CompletableFuture.failedFuture(refused.get())
                : batchCoalescer.append(ProposedBatch.of(valid), valid.chain());
    }

    @Override
    public List<ProducerStateEntry> producers() {
        return state().producers();
    }

    @Override
    public TransactionTable.State transactions() {
        return state().transactions();
    }

    private PartitionRules.State state() {
        if (hasFailed()) {
            throw storageFailure();
        }
        return rules.get();
    }

    @Override
    public void stateFrom(Supplier<PartitionRules.State> current) {
        rules = current;
    }

    @Override
    public void transactions(LogTransactions transactions) {
        applied.transactions(transactions);
    }

    @Override
    public void abortsIndexed() {
        notifyListeners();
    }

    @Override
    public long lastStableOffset() {
        return applied.lastStableOffset();
    }

    @Override
    public long recordsEndOffset() {
        return applied.transactions().map(LogTransactions::recordsEndOffset).orElseGet(this::highWatermark);
    }

    @Override
    public Optional<OpenTransaction> oldestOpenTransaction() {
        return applied.transactions().flatMap(LogTransactions::oldestOpen);
    }

    @Override
    public Optional<OpenTransaction> openTransactionOf(long producerId) {
        return applied.transactions().flatMap(known -> known.openOf(producerId));
    }

    @Override
    public CompletableFuture<Long> advanceLogStart(long offset) {
        return proposer.advanceLogStart(offset, applied);
    }

    @Override
    public CompletableFuture<?> skipTo(long expectedEndOffset, long offset) {
        return proposer.skipTo(expectedEndOffset, offset);
    }

    @Override
    public ShareTable shares() {
        return shares;
    }

    @Override
    public void shares(ShareTable newest) {
        shares = newest;
    }

    @Override
    public CompletableFuture<?> changeShare(ShareChange change) {
        return proposer.changeShare(change);
    }

    /** Returns the proposer of entries, for the background loops. */
    EntryProposer proposer() {
        return proposer;
    }

    @Override
    public Refused storageFailure() {
        return group.storageFailure();
    }

    @Override
    public FetchedBatches read(long offset, int maxBytes) {
        return tiered.read(offset, maxBytes, false);
    }

    @Override
    public FetchedBatches readCommitted(long offset, int maxBytes) {
        return tiered.read(offset, maxBytes, true);
    }

    @Override
    public LocatedBatches locateCommitted(long offset, int maxBytes, boolean atLeastOneBatch) {
        return tiered.locate(offset, maxBytes, atLeastOneBatch, true);
    }

    @Override
    public LocatedBatches locate(long offset, int maxBytes) {
        return tiered.locate(offset, maxBytes, true, false);
    }

    @Override
    public LocatedBatches locateWithin(long offset, int maxBytes) {
        return tiered.locate(offset, maxBytes, false, false);
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> firstAtOrAfter(long timestampMillis) {
        return tiered.firstAtOrAfter(timestampMillis);
    }

    @Override
    public CompletableFuture<Optional<TimestampedOffset>> latestByTime() {
        return tiered.latestByTime();
    }

    @Override
    public OptionalLong batchTimestamp(long offset) {
        return tiered.batchTimestamp(offset);
    }

    @Override
    public Optional<LogRecord> newestOf(byte[] key) {
        return applied.newestOf(key);
    }

    @Override
    public void compactions(CompactionState newest) {
        applied.compactions(newest);
    }

    /** Returns the applied log, for the background loops. */
    AppliedLog applied() {
        return applied;
    }

    TieredLog tiered() {
        return tiered;
    }

    ArchivableReplica archivable() {
        return archivable;
    }

    @Override
    public ArchivedLog archived() {
        return applied.archived();
    }

    @Override
    public void archived(ArchivedLog newest) {
        applied.archived(newest);
    }

    @Override
    public void checkpointFrom(Supplier<Checkpoint> current) {
        archivable.checkpointFrom(current);
    }

    boolean hasAppliedAllCommitted() {
        return group.member()
                .flatMap(ReplicatedGroup::progress)
                .filter(progress -> progress.committedIndex() <= applied.appliedIndex())
                .isPresent();
    }

    ReplicaStatistics statistics() {
        List<SegmentDescription> files = applied.segments();
        return new ReplicaStatistics(
                id,
                leadership(),
                group.failure(),
                applied.startOffset(),
                applied.highWatermark(),
                files.stream().mapToLong(SegmentDescription::bytes).sum(),
                files.size(),
                batchCoalescer.pendingBytes(),
                group.member().flatMap(ReplicatedGroup::progress));
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return hasFailed()
                ? CompletableFuture.failedFuture(storageFailure())
                : group.call(ReplicatedGroup::readBarrier);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(PeerId target) {
        return group.call(member -> member.transferLeadership(target));
    }

    @Override
    public Optional<List<Peer>> voters() {
        return group.member().flatMap(ReplicatedGroup::committedPeers);
    }

    @Override
    public Set<PeerId> caughtUpFollowers() {
        return group.member().map(ReplicatedGroup::caughtUpFollowers).orElse(Set.of());
    }

    @Override
    public CompletableFuture<Void> changeVoters(List<Peer> expected, List<Peer> wanted) {
        return group.call(member -> member.changePeers(expected, wanted));
    }

    @Override
    public Listening listen(Runnable listener) {
        return partitionListeners.add(listener);
    }

    void notifyListeners() {
        partitionListeners.fire();
    }

    @Override
    public void opened(SegmentedLog opened, LogPosition position) {
        applied.opened(opened, position);
        if (!position.isNone()) {
            log.info(
                    "opened replica partition={} highWatermark={} appliedIndex={}",
                    id,
                    applied.highWatermark(),
                    applied.appliedIndex());
        }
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
    public void configurationApplied() {
        changed.run();
    }

    @Override
    public void leadershipChanged(Leadership leadership) {
        Leadership before = group.leadershipChanged(leadership);
        changed.run();
        if (leadership.isLeader() != before.isLeader()) {
            log.info(
                    "{} partition={} term={}",
                    leadership.isLeader() ? "became leader" : "lost leadership",
                    id,
                    leadership.term());
        }
        if (!leadership.isLeader()) {
            batchCoalescer.failWaiting(group.notLeader(leadership));
        }
        notifyListeners();
    }

    @Override
    public void failed(Throwable cause) {
        if (!group.fail(cause)) {
            return;
        }
        listed = true;
        changed.run();
        log.error("replica failed partition={}", id, cause);
        group.member().ifPresent(member -> member.stop(cause)); // otherwise it would keep voting until the next entry
        batchCoalescer.failWaiting(storageFailure());
        notifyListeners();
    }

    @Override
    public boolean hasFailed() {
        return group.failure().isPresent();
    }

    CompactionHold compactionHold() {
        return compactionHold;
    }

    @Override
    public boolean isBeingCopied() {
        return compactionHold.isHeld(System.nanoTime());
    }

    /** Makes the state machine close without a final checkpoint, as if the process had been killed. */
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
        archivable.discardCut();
        batchCoalescer.failWaiting(storageFailure());
        notifyListeners();
    }
}
