package io.flotilla.simulation.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.CatchUp;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ReplicatedState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that keeps every entry. When it is closed it loses those that are not in its {@link DurableEntries},
 * as in a crash. It catches up from any other open member.
 *
 * <p>Threading: thread-safe.
 */
public final class RecordingStateMachine implements ReplicatedState, CatchUp {
    /** Learns what members see; called on threads of theirs. */
    public interface Witness {
        void applied(AppliedEntry entry);

        void led(long term);

        Witness NONE = new Witness() {
            @Override
            public void applied(AppliedEntry entry) {}

            @Override
            public void led(long term) {}
        };
    }

    private final DurableEntries durableEntries;
    private final Supplier<Collection<RecordingStateMachine>> others;
    private final Witness witness;

    @GuardedBy("this")
    private LogPosition position = LogPosition.NONE;

    @GuardedBy("this")
    private final List<AppliedEntry> entries = new ArrayList<>();

    @GuardedBy("this")
    private int installed;

    private volatile @Nullable Throwable failure;
    private volatile @Nullable Error fetchError;
    private volatile boolean closed;

    RecordingStateMachine(
            DurableEntries durableEntries, Supplier<Collection<RecordingStateMachine>> others, Witness witness) {
        this.durableEntries = durableEntries;
        this.others = others;
        this.witness = witness;
    }

    @Override
    public synchronized LogPosition open() {
        load(durableEntries.content());
        return position;
    }

    @GuardedBy("this")
    private void load(DurableEntries.Content content) {
        position = content.position();
        entries.clear();
        entries.addAll(content.entries());
    }

    @Override
    public LogPosition apply(LogPosition at, ByteBuffer entry) {
        AppliedEntry appliedEntry = AppliedEntry.of(at, entry);
        synchronized (this) {
            advance(at);
            entries.add(appliedEntry);
        }
        witness.applied(appliedEntry);
        return at;
    }

    @Override
    public synchronized void applied(LogPosition at) {
        advance(at);
    }

    @GuardedBy("this")
    private void advance(LogPosition at) {
        if (at.index() != position.index() + 1 || at.term() < position.term()) {
            throw new IllegalStateException(at + " comes after " + position);
        }
        position = at;
    }

    @Override
    public synchronized LogPosition checkpoint() {
        durableEntries.write(position, List.copyOf(entries));
        return position;
    }

    @Override
    public Optional<CatchUp> catchUp() {
        return Optional.of(this);
    }

    @Override
    public CompletableFuture<LogPosition> fetch(long minIndex) {
        if (fetchError != null) {
            throw fetchError;
        }
        for (RecordingStateMachine other : others.get()) {
            if (other != this && !other.closed && other.giveTo(durableEntries, minIndex)) {
                return CompletableFuture.completedFuture(
                        durableEntries.content().position());
            }
        }
        return CompletableFuture.failedFuture(new IOException("nobody has entry " + minIndex));
    }

    void throwOnFetch(Error error) {
        fetchError = error;
    }

    private synchronized boolean giveTo(DurableEntries asking, long minIndex) {
        if (position.index() < minIndex) {
            return false;
        }
        asking.fetched(position, List.copyOf(entries));
        return true;
    }

    @Override
    public synchronized LogPosition install() {
        DurableEntries.Content content = durableEntries.content();
        if (content.position().index() > position.index()) {
            load(content);
            installed++;
        }
        return position;
    }

    @Override
    public LogPosition fetchedPosition() {
        return durableEntries.content().fetched();
    }

    @Override
    public void leadershipChanged(Leadership leadership) {
        if (leadership.isLeader()) {
            witness.led(leadership.term());
        }
    }

    @Override
    public void failed(Throwable cause) {
        failure = cause;
    }

    @Override
    public void close() {
        closed = true;
    }

    public synchronized List<AppliedEntry> entries() {
        return List.copyOf(entries);
    }

    public List<String> texts() {
        return entries().stream().map(AppliedEntry::text).toList();
    }

    public synchronized LogPosition position() {
        return position;
    }

    /** How often a state of another member took the place of this one. */
    public synchronized int installed() {
        return installed;
    }

    /** Why the member stopped by itself, null if it did not. */
    public @Nullable Throwable failure() {
        return failure;
    }
}
