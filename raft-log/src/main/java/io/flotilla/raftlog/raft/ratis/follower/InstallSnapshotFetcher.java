package io.flotilla.raftlog.raft.ratis.follower;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.CatchUp;
import io.flotilla.raftlog.raft.DivergedMember;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a snapshot from another broker when the leader sends InstallSnapshot, because its log starts too late for
 * this member (Raft dissertation, §5.1 and §5.2).
 *
 * <p>Ratis calls the state machine once. It then responds "in progress" and rejects every AppendEntries request until
 * the returned future is complete <em>and</em> the leader has repeated InstallSnapshot. A new leader that still has the
 * entries never repeats it, so the member would reject entries forever. For that reason a pending future never
 * succeeds. When the fetch ends, the future fails, which resets Ratis. The next InstallSnapshot gets the fetched
 * position immediately, and Ratis installs it within that call. A leader change also fails the pending future.
 *
 * <p>A snapshot is installed even if the leader's log has moved past it, so that the next fetch starts from there.
 *
 * <p>Threading: thread-safe; never blocks, because Ratis calls it under its locks.
 */
public final class InstallSnapshotFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(InstallSnapshotFetcher.class);

    /** The position of the fetched snapshot that is not installed yet; {@link LogPosition#NONE} if there is none. */
    @GuardedBy("this")
    private LogPosition fetched = LogPosition.NONE;

    @GuardedBy("this")
    private boolean fetching;

    /** Whether Ratis has been given the fetched snapshot, which the apply thread has yet to install. */
    @GuardedBy("this")
    private boolean installing;

    /** Whether this new member has chosen a snapshot over the log. It keeps to that, so that no fetched byte is wasted. */
    @GuardedBy("this")
    private boolean startsFromSnapshot;

    /** The future that Ratis is waiting for. */
    @GuardedBy("this")
    private @Nullable CompletableFuture<@Nullable TermIndex> pending;

    private final GroupId group;
    private final CatchUp catchUp;
    private final Consumer<DivergedMember> diverged;
    private final Predicate<LogPosition> prepareLog;

    /**
     * @param diverged called if a fetch finds that the member's state is of another history
     * @param prepareLog returns whether the log is ready for the installation of a snapshot; must not block
     */
    public InstallSnapshotFetcher(
            GroupId group, CatchUp catchUp, Consumer<DivergedMember> diverged, Predicate<LogPosition> prepareLog) {
        this.prepareLog = prepareLog;
        this.diverged = diverged;
        this.group = group;
        this.catchUp = catchUp;
    }

    /**
     * @param firstAvailable the first index of the leader's log
     * @param applied this member's last applied index
     * @param nextIndex the index after the end of this member's log
     * @return the position to install, or null if the leader's log is sufficient
     */
    public synchronized CompletableFuture<@Nullable TermIndex> onInstallSnapshot(
            long firstAvailable, long applied, long nextIndex) {
        if (installing) {
            return newPending();
        }
        startsFromSnapshot = applied < 0 && (startsFromSnapshot || catchUp.prefersSnapshot());
        if (!startsFromSnapshot && (firstAvailable <= 0 || applied >= firstAvailable)) {
            return CompletableFuture.completedFuture(null); // a new member always gets one InstallSnapshot
        }
        // The leader's log may be empty, and then no snapshot includes its next entry.
        long minIndex = Math.max(0, firstAvailable - 1);
        if (!fetched.isNone() && fetched.index() >= Math.min(minIndex, nextIndex)) {
            if (!prepareLog.test(fetched)) {
                return CompletableFuture.failedFuture(new IOException("the log is being truncated at index "
                        + fetched.index() + "; the next InstallSnapshot request continues"));
            }
            installing = true;
            return CompletableFuture.completedFuture(TermIndex.valueOf(fetched.term(), fetched.index()));
        }
        if (!fetching) {
            LOG.info(
                    "catching up without the log group={} applied={} leaderLogStart={}",
                    group,
                    applied,
                    firstAvailable);
            fetch(minIndex);
        }
        return newPending();
    }

    @GuardedBy("this")
    private CompletableFuture<@Nullable TermIndex> newPending() {
        CompletableFuture<@Nullable TermIndex> response = new CompletableFuture<>();
        pending = response;
        return response;
    }

    @GuardedBy("this")
    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles the result
    private void fetch(long minIndex) {
        fetching = true;
        fetched = LogPosition.NONE;
        // Asynchronous: the fetch may already be complete, and the callback must not run before Ratis has the future.
        catchUp.fetch(minIndex).whenCompleteAsync(this::fetched);
    }

    private void fetched(@Nullable LogPosition position, @Nullable Throwable failure) {
        synchronized (this) {
            fetching = false;
            if (position != null) {
                fetched = position;
            }
        }
        Optional<DivergedMember> conflict = DivergedMember.in(failure);
        if (conflict.isPresent()) {
            diverged.accept(conflict.get());
        } else if (failure != null) {
            LOG.warn("could not fetch files; the leader's next request repeats it group={}: {}", group, failure + "");
        }
        failPending(
                position != null
                        ? "the state at index " + position.index()
                                + " has been fetched and will be installed at the next InstallSnapshot request"
                        : "the state could not be fetched: " + failure);
    }

    /** Reports that the member follows another leader, or none. */
    public void leaderChanged() {
        failPending("the leader changed; the next one sends InstallSnapshot if it is needed");
    }

    private void failPending(String message) {
        CompletableFuture<@Nullable TermIndex> waiting;
        synchronized (this) {
            waiting = pending;
            pending = null;
        }
        if (waiting != null) {
            waiting.completeExceptionally(new IOException(message));
        }
    }

    /** Returns the position of the snapshot that is ready to be installed. */
    public synchronized Optional<LogPosition> ready() {
        return fetched.isNone() ? Optional.empty() : Optional.of(fetched);
    }

    /** Reports that the fetched snapshot is installed. */
    public void installed() {
        synchronized (this) {
            fetched = LogPosition.NONE;
            installing = false;
        }
        failPending("a fetched state has been installed; the next InstallSnapshot request continues from it");
    }
}
