package io.flotilla.simulation.year;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ReplicatedState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Models a Raft group with one voter: an entry is durable and applied before its proposal returns, and is replayed
 * after a restart unless a checkpoint covers it. The log outlives the broker's process.
 */
final class SingleVoterLog implements ReplicatedGroup {
    static final Peer VOTER = new Peer(new PeerId("1-disk"), "localhost", 1);

    private record Entry(LogPosition position, ByteBuffer bytes) {}

    private final GroupId id;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private @Nullable ReplicatedState state;
    private Leadership leadership = Leadership.UNKNOWN;
    private long nextIndex;

    SingleVoterLog(GroupId id) {
        this.id = id;
    }

    /** Opens a state, applies the entries after its checkpoint, and starts a new term. */
    void lead(ReplicatedState opening) throws IOException {
        state = opening;
        long durableIndex = opening.open().index();
        for (Entry entry : entries) {
            if (entry.position().index() > durableIndex) {
                opening.apply(entry.position(), entry.bytes().asReadOnlyBuffer());
            }
        }
        leadership = new Leadership(Leadership.Role.LEADER, leadership.term() + 1, Optional.empty(), true);
        opening.applied(nextPosition());
        opening.leadershipChanged(leadership);
    }

    private LogPosition nextPosition() {
        return new LogPosition(leadership.term(), nextIndex++);
    }

    @Override
    public CompletableFuture<Object> propose(ByteBuffer bytes) {
        Entry entry = new Entry(nextPosition(), bytes);
        entries.add(entry);
        try {
            return CompletableFuture.completedFuture(
                    Objects.requireNonNull(state).apply(entry.position(), bytes.asReadOnlyBuffer()));
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    @Override
    public CompletableFuture<LogPosition> checkpoint() {
        try {
            LogPosition durable = Objects.requireNonNull(state).checkpoint();
            entries.removeIf(entry -> entry.position().index() <= durable.index());
            return CompletableFuture.completedFuture(durable);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public GroupId id() {
        return id;
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void stop(Throwable cause) {
        throw new IllegalStateException("the replica of group " + id + " has failed", cause);
    }

    @Override
    public List<Peer> peers() {
        return List.of();
    }

    @Override
    public Optional<List<Peer>> committedPeers() {
        return Optional.of(List.of(VOTER));
    }

    @Override
    public Set<PeerId> caughtUpFollowers() {
        return Set.of();
    }

    @Override
    public CompletableFuture<Void> changePeers(List<Peer> expected, List<Peer> wanted) {
        throw new UnsupportedOperationException("the group has one voter");
    }

    @Override
    public CompletableFuture<Void> transferLeadership(PeerId target) {
        throw new UnsupportedOperationException("the group has one voter");
    }
}
