package io.flotilla.raftlog.raft.ratis.wal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.background.DeferredTask;
import io.flotilla.raftlog.raft.StoppedMember;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the records of all members with group commit, and runs the log's periodic work between rounds. While the log
 * is full, entries wait for the {@link Reclaimer} and hard state passes them.
 *
 * <p>The queues need no bound, because leaders limit their pending proposals and the bytes in flight to a follower.
 *
 * <p>Threading: thread-safe; the work runs as one task at a time, which never waits for another thread.
 */
final class WriteQueue {
    private static final Logger LOG = LoggerFactory.getLogger(WriteQueue.class);

    /** Only rounds after the manifest can be lost without a trace of whose they were. */
    private static final Duration MANIFEST_INTERVAL = Duration.ofSeconds(10);

    /** How long writes wait for a commit when the log is full. A follower learns of commits later than its leader. */
    private static final Duration COMMIT_WAIT_MAX = Duration.ofSeconds(10);

    private final WalFiles files;
    private final Members members;
    private final RoundWriter rounds;
    private final WatermarkFile watermark;
    private final Reclaimer reclaimer;
    private final Geometry geometry;
    private final Executor thread;
    private final LongSupplier nanoTime;
    private final BackgroundTask maintenance = new BackgroundTask("maintaining the write-ahead log", this::maintain);
    private final DeferredTask wakeAfterBatch = new DeferredTask(this::wake);
    private final Set<MemberState> newlyCommitted = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    @GuardedBy("this")
    private final Queue<Write> hardStates = new ArrayDeque<>();

    @GuardedBy("this")
    private final Queue<Write> entries = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean running;

    @GuardedBy("this")
    private boolean woken;

    @GuardedBy("this")
    private boolean closed;

    private volatile boolean maintenanceDue;
    private volatile boolean waitsForSpace;
    private volatile boolean committedSincePass;

    // Confined to the task.
    private boolean idle = true;
    private boolean reclaimWanted = true;
    private boolean overBudget;

    /** The passes since the last round or since one left fewer files than {@link #fewestFiles}. */
    private int futilePasses;

    private long fewestFiles;
    private long passNanos;
    private long savedNanos;

    WriteQueue(
            WalFiles files,
            Members members,
            RoundWriter rounds,
            WatermarkFile watermark,
            Geometry geometry,
            Executor thread,
            LongSupplier nanoTime) {
        this.files = files;
        this.members = members;
        this.rounds = rounds;
        this.watermark = watermark;
        this.reclaimer = new Reclaimer(files, members, rounds, geometry, nanoTime);
        this.geometry = geometry;
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.savedNanos = nanoTime.getAsLong() - MANIFEST_INTERVAL.toNanos();
    }

    void submit(Write write) {
        boolean accepted;
        synchronized (this) {
            accepted = !closed && (write.log == null ? hardStates : entries).add(write);
        }
        if (accepted && write.log != null) {
            wakeAfterBatch.request();
        } else if (accepted) {
            wake();
        } else {
            write.durable.completeExceptionally(new IOException("the write-ahead log is closed"));
        }
    }

    /** Logs a member's commit index with the next round, so that a restart can apply and free its entries. */
    void committed(MemberState member) {
        newlyCommitted.add(member);
        committedSincePass = true;
    }

    /** Reports a checkpoint, for which writes may be waiting. */
    void checkpointed() {
        if (waitsForSpace) {
            wake();
        }
    }

    /** Schedules the periodic work. */
    void poll() {
        maintenanceDue = true;
        wake();
    }

    /** Rejects new writes. The result completes after the queued ones, and a last manifest. */
    CompletableFuture<@Nullable Void> close() {
        synchronized (this) {
            closed = true;
        }
        wake();
        return ended;
    }

    private void wake() {
        synchronized (this) {
            woken = true;
            if (running || ended.isDone()) {
                return;
            }
            running = true;
        }
        thread.execute(this::run);
    }

    private void run() {
        while (staysAwake()) {
            do {
                if (maintenanceDue) {
                    maintenanceDue = false;
                    maintenance.run();
                }
            } while (writeNext());
            if (isClosedAndEmpty()) {
                end();
            }
        }
    }

    private synchronized boolean staysAwake() {
        running = woken && !ended.isDone();
        woken = false;
        return running;
    }

    private synchronized boolean isClosedAndEmpty() {
        return closed && hardStates.isEmpty() && entries.isEmpty();
    }

    /** Returns false if there is nothing to write, or no space for it yet. */
    private boolean writeNext() {
        Write first = peek();
        if (first == null) {
            return false;
        }
        try {
            if (!fits(first)) {
                return makeSpaceFor(first);
            }
        } catch (IOException | RuntimeException | Error failure) {
            remove(first);
            first.fail(
                    failure instanceof StoppedMember full
                            ? full
                            : new IOException("the write-ahead log cannot be extended: " + failure, failure));
            return true;
        }
        for (Write next = first; next != null && fits(next); next = peek()) {
            rounds.add(next);
            remove(next);
        }
        waitsForSpace = false;
        futilePasses = 0;
        idle = false;
        try {
            writeRound();
            if (reclaimWanted && reclaimer.isDue() && reclaimer.isReady()) {
                reclaim();
            }
        } catch (IOException | RuntimeException | Error failure) { // the round's writes have been told
            LOG.error("a write of the write-ahead log failed; check its disk", failure);
        }
        return true;
    }

    private boolean fits(Write write) {
        return rounds.fits(write.record()) && (!write.isProposal() || files.count() <= geometry.filesFor(true));
    }

    /** Returns the next write, after failing those whose log has failed. */
    private @Nullable Write peek() {
        while (true) {
            Write next;
            synchronized (this) {
                next = hardStates.isEmpty() ? entries.peek() : hardStates.peek();
            }
            IOException failure = next == null || next.log == null ? null : next.log.failure();
            if (next == null || failure == null) {
                return next;
            }
            remove(next);
            next.fail(failure);
        }
    }

    private synchronized void remove(Write first) {
        (first.log == null ? hardStates : entries).remove();
    }

    /** Starts a new file or frees old ones, and returns false if that has to wait for checkpoints or commits. */
    private boolean makeSpaceFor(Write write) throws IOException {
        if (files.count() < geometry.filesFor(write.isProposal())) {
            rounds.roll();
            reclaimWanted = true;
            reclaimer.requestCheckpoints();
            limitUncommitted();
            return true;
        }
        waitsForSpace = true;
        if (!reclaimer.isReady() && !reclaimer.isStalled() && !isClosed()) {
            return false;
        }
        boolean full = (long) futilePasses * geometry.filesPerReclaim() > geometry.files();
        if (full && committedSincePass) {
            futilePasses = 0;
        } else if (full && !isClosed() && nanoTime.getAsLong() - passNanos < COMMIT_WAIT_MAX.toNanos()) {
            return write.isProposal() && letTruncationsPass();
        } else if (full) {
            throw new StoppedMember("the write-ahead log is full of entries that are not committed, or whose replicas"
                    + " are closed; reopen or delete those replicas, or raise raft.log.shared.bytes");
        }
        fewestFiles = futilePasses == 0 ? files.count() : fewestFiles;
        reclaim();
        futilePasses = files.count() < fewestFiles ? 1 : futilePasses + 1;
        fewestFiles = Math.min(fewestFiles, files.count());
        return true;
    }

    /**
     * Moves truncations and configurations ahead of the proposals of other members, and returns whether there were any.
     * They have a file of their own, and the entries that fill the log may need them to be removed or committed.
     */
    private synchronized boolean letTruncationsPass() {
        Set<MemberLog> blocked = new HashSet<>();
        List<Write> waiting = new ArrayList<>();
        int count = entries.size();
        for (int i = 0; i < count; i++) {
            Write write = entries.remove();
            if (write.isProposal() || blocked.contains(write.log)) {
                blocked.add(write.log);
                waiting.add(write);
            } else {
                entries.add(write);
            }
        }
        entries.addAll(waiting);
        return waiting.size() < count;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void reclaim() throws IOException {
        reclaimWanted = false;
        committedSincePass = false;
        reclaimer.run();
        savedNanos = nanoTime.getAsLong();
        passNanos = savedNanos;
    }

    private void writeRound() throws IOException {
        for (Iterator<MemberState> members = newlyCommitted.iterator(); members.hasNext(); ) {
            MemberState member = members.next();
            members.remove();
            WalRecord commit = WalRecord.of(WalRecord.Action.COMMIT, member.number, 0, member.committed(), null);
            if (!rounds.fits(commit)) {
                newlyCommitted.add(member);
                break;
            }
            rounds.add(new Write(null, commit));
        }
        rounds.write();
    }

    private void maintain() throws IOException {
        futilePasses = waitsForSpace && peek() != null ? futilePasses : 0;
        if (waitsForSpace || (!idle && !reclaimer.isReady())) { // it examines all members, as each new file does
            reclaimer.requestCheckpoints();
        }
        if (overBudget) {
            limitUncommitted();
        }
        boolean seals = idle && rounds.needsSeal();
        idle = true;
        if (seals && rounds.fits(WalRecord.of(WalRecord.Action.COMMIT, 0, 0, 0, null))) {
            writeRound();
        } else if (seals || (rounds.isAheadOfManifest() && isManifestDue())) {
            savedNanos = nanoTime.getAsLong();
            rounds.saveManifest(files.first());
        }
        watermark.write(rounds.lastChange());
    }

    private boolean isManifestDue() {
        return nanoTime.getAsLong() - savedNanos >= MANIFEST_INTERVAL.toNanos();
    }

    /** Keeps groups that cannot commit from filling the log, after which no group could commit. */
    private void limitUncommitted() {
        long bytes = 0;
        for (MemberState member : members.all()) {
            bytes += member.uncommittedBytes();
        }
        overBudget = bytes > geometry.uncommittedBytesMax();
        for (MemberState member : members.all()) {
            MemberLog log = member.log;
            if (log != null) {
                log.pauseProposalsUntil(overBudget ? member.end() - 1 : -1);
            }
        }
    }

    private void end() {
        try {
            rounds.saveManifest(files.first());
        } catch (IOException | RuntimeException failure) {
            LOG.warn("could not write the manifest; the next start replays the write-ahead log instead", failure);
        } finally {
            ended.complete(null);
        }
    }
}
