package io.flotilla.broker.metadata;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.raft.GroupProgress;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * The metadata of a broker that is a voter. Images come from the local replica, and commands are proposed locally if it leads and
 * forwarded otherwise.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class VoterMetadata implements BrokerMetadata {
    private final PeerId self;
    private final MetadataReplica replica;
    private final ReplicatedGroup group;
    private final CommandForwarder forwarder;
    private volatile boolean retired;

    /**
     * @param replica attached to {@code group}; its owner closes it
     * @param remote forwards a command to another voter
     */
    public VoterMetadata(
            PeerId self,
            MetadataReplica replica,
            ReplicatedGroup group,
            CommandForwarder.Target remote,
            ScheduledExecutorService timer,
            Executor executor) {
        this.self = self;
        this.replica = replica;
        this.group = group;
        this.forwarder = new CommandForwarder(
                (brokerId, command) ->
                        brokerId == self.nodeId() ? replica.propose(command) : remote.propose(brokerId, command),
                this::quorum,
                timer,
                executor);
    }

    @Override
    public MetadataImage image() {
        return replica.image();
    }

    /** An earlier image as {@link MetadataReplica#recentImage} gives it. */
    public Optional<MetadataImage> recentImage(long version) {
        return replica.recentImage(version);
    }

    @Override
    public Listening listen(Consumer<MetadataImage> listener) {
        return replica.listen(listener);
    }

    @Override
    public CompletableFuture<Outcome> submit(MetadataCommand command) {
        return forwarder.submit(command);
    }

    /** Returns the transactional ids as of the newest applied entry. */
    public Transactions transactions() {
        return replica.transactions();
    }

    /** Returns the consumer groups as of the newest applied entry. */
    public Groups groups() {
        return replica.groups();
    }

    /** A ReadIndex barrier: completes once everything committed before the call is applied here, if this broker leads. */
    public CompletableFuture<Void> readBarrier() {
        return replica.readBarrier();
    }

    /** Proposes a command without forwarding it. Fails with NOT_LEADER unless this broker leads. */
    public CompletableFuture<Outcome> propose(MetadataCommand command) {
        return replica.propose(command);
    }

    /** The metadata as {@link MetadataReplica#snapshot} gives it. */
    public ByteBuffer snapshot(long minIndex) {
        return replica.snapshot(minIndex);
    }

    /** Returns this broker's role in the metadata group. */
    public Leadership leadership() {
        return replica.leadership();
    }

    /** See {@link MetadataReplica#hasAppliedCurrentTerm}. */
    public boolean hasAppliedCurrentTerm() {
        return replica.hasAppliedCurrentTerm();
    }

    /** Returns why the local replica has failed, if it has. */
    public Optional<Throwable> failure() {
        return replica.failure();
    }

    /** Returns the local Raft member's progress; empty while it is unknown. */
    public Optional<GroupProgress> progress() {
        return group.progress();
    }

    public List<PeerId> voters() {
        return group.peers().stream().map(Peer::id).toList();
    }

    /** Whether this broker leads the group and has applied all that was committed before. */
    public boolean isReadyLeader() {
        Leadership now = replica.leadership();
        return now.isLeader() && now.ready();
    }

    /** Returns the voters of the committed configuration; empty if there is none or this broker does not lead. */
    public Optional<List<Peer>> committedVoters() {
        return group.committedPeers();
    }

    /** Like {@link #committedVoters}, but confirmed by a ReadIndex. If that fails, the future completes with an empty list. */
    public CompletableFuture<List<Peer>> confirmedVoters() {
        return isReadyLeader()
                ? group.readBarrier()
                        .thenApply(confirmed -> group.committedPeers().orElse(List.of()))
                        .exceptionally(notLeader -> List.of())
                : CompletableFuture.completedFuture(List.of());
    }

    /** Returns the caught-up voters, which can take over leadership at once; empty if this broker does not lead. */
    public Set<PeerId> votersInStep() {
        return group.caughtUpFollowers();
    }

    /** Replaces the voters as {@link ReplicatedGroup#changePeers} says. */
    public CompletableFuture<Void> changeVoters(List<Peer> expected, List<Peer> wanted) {
        return group.changePeers(expected, wanted);
    }

    /** Returns whether this broker has left the group, so that its followers get no more updates. */
    public boolean isRetired() {
        return retired;
    }

    /** Marks this voter as retired, which ends its followers' streams. */
    public void retire() {
        retired = true;
    }

    /** Fails with a retriable error if the other voter does not take it. */
    public CompletableFuture<Void> transferLeadership(PeerId target) {
        return group.transferLeadership(target);
    }

    @Override
    public Quorum quorum() {
        Leadership leadership = replica.leadership();
        return new Quorum(
                leadership.isLeader()
                        ? Optional.of(self.nodeId())
                        : leadership.leader().map(PeerId::nodeId),
                group.peers().stream().map(Peer::id).map(PeerId::nodeId).toList());
    }

    @Override
    public void close() {}

    /** See {@link MetadataReplica#roundSnapshot}. */
    public Optional<Snapshot> roundSnapshot() {
        return replica.roundSnapshot();
    }
}
