package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.background.DeferredTask;
import io.flotilla.raftlog.background.SerialTaskExecutor;
import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import io.flotilla.raftlog.raft.StoppedMember;
import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the records of all members with group commit, and runs the log's periodic work between rounds.
 *
 * <p>Threading: thread-safe. The private methods run in one serial task, which never waits for another thread.
 */
final class WalWriter {
    private static final Logger LOG = LoggerFactory.getLogger(WalWriter.class);
    private static final String STOPPED = "the write-ahead log has stopped after an internal error; restart the broker";

    /** Only rounds after the manifest can be lost without a trace of whose they were. */
    private static final Duration MANIFEST_INTERVAL = Duration.ofSeconds(10);

    private enum State {
        /** No queued write has been written since the last maintenance, so the next one seals the last round. */
        IDLE,
        ACTIVE,
        /** The task has thrown, as when an invariant of the queue is broken. All writes fail from then on. */
        FAILED
    }

    private final WalFiles files;
    private final RoundWriter rounds;
    private final SpaceAllocator space;
    private final WatermarkFile watermark;
    private final LongSupplier nanoTime;
    private final SerialTask task;
    private final DeferredTask scheduleAfterBatch;
    private final WriteQueue queue = new WriteQueue();
    private final BackgroundTask maintenance = new BackgroundTask("maintaining the write-ahead log", this::maintain);
    private final Set<MemberState> newlyCommitted = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private volatile boolean maintenanceDue;
    private State state = State.IDLE;
    private long savedNanos;

    WalWriter(WalFiles files, RoundWriter rounds, SpaceAllocator space, WatermarkFile watermark, Settings settings) {
        this.files = files;
        this.rounds = rounds;
        this.space = space;
        this.watermark = watermark;
        this.nanoTime = settings.nanoTime();
        this.task = new SerialTaskExecutor(settings.writer()).register(this::run);
        this.scheduleAfterBatch = new DeferredTask(task::schedule);
        this.savedNanos = nanoTime.getAsLong() - MANIFEST_INTERVAL.toNanos();
    }

    void submit(Write write) {
        if (!queue.offer(write)) {
            write.durable.completeExceptionally(new IOException("the write-ahead log is closed"));
        } else if (write.log == null) {
            task.schedule();
        } else {
            scheduleAfterBatch.request();
        }
    }

    /** Logs a member's commit index with the next round, so that a restart can apply and free its entries. */
    void committed(MemberState member) {
        newlyCommitted.add(member);
        space.committed();
    }

    /** Reports a checkpoint, for which writes may be waiting. */
    void checkpointed() {
        if (space.state() != SpaceAllocator.State.AVAILABLE) {
            task.schedule();
        }
    }

    /** Schedules the periodic work. */
    void poll() {
        maintenanceDue = true;
        task.schedule();
    }

    /** Rejects new writes. The result completes after the queued ones, and a last manifest. */
    CompletableFuture<@Nullable Void> close() {
        queue.startDraining();
        task.schedule();
        return ended;
    }

    private void run() {
        WriteQueue.State atStart = queue.state(); // if it changes meanwhile, another run follows
        if (state != State.FAILED && atStart != WriteQueue.State.CLOSED) {
            try {
                writeQueued();
                if (atStart == WriteQueue.State.DRAINING) {
                    queue.finishDraining();
                    saveLastManifest();
                }
            } catch (RuntimeException | Error failure) {
                state = State.FAILED;
                LOG.error(STOPPED, failure);
            }
        }
        if (state == State.FAILED) {
            failAll(new IOException(STOPPED));
        }
        if (atStart == WriteQueue.State.DRAINING) {
            ended.complete(null);
        }
    }

    private void writeQueued() {
        do {
            if (maintenanceDue) {
                maintenanceDue = false;
                maintenance.run();
            }
        } while (writeNext());
    }

    /** Returns false if there is nothing to write, or no space for it yet. */
    private boolean writeNext() {
        Write first = peek();
        if (first == null) {
            return false;
        }
        try {
            if (!space.fits(first)) {
                return makeSpaceFor(first);
            }
        } catch (StoppedMember full) {
            fail(first, full);
            return true;
        } catch (IOException | RuntimeException | Error failure) {
            fail(first, new IOException("the write-ahead log cannot be extended: " + failure, failure));
            return true;
        }
        for (Write next = first; next != null && space.fits(next); next = peek()) {
            rounds.add(next);
            queue.remove(next);
        }
        space.allocated();
        state = State.ACTIVE;
        try {
            writeRound();
            if (space.reclaimIfDue()) {
                savedNanos = nanoTime.getAsLong();
            }
        } catch (IOException | RuntimeException | Error failure) { // the round has completed or failed its writes
            LOG.error("a write of the write-ahead log failed; check its disk", failure);
        }
        return true;
    }

    /** Returns the next write, after failing those whose log has failed. */
    private @Nullable Write peek() {
        for (Write next = queue.peek(); next != null; next = queue.peek()) {
            IOException failure = next.log == null ? null : next.log.failure();
            if (failure == null) {
                return next;
            }
            fail(next, failure);
        }
        return null;
    }

    /** Returns false if the queue has to wait. */
    private boolean makeSpaceFor(Write write) throws IOException {
        return switch (space.allocate(write, queue.state() == WriteQueue.State.OPEN)) {
            case AVAILABLE -> true;
            case AWAITING_CHECKPOINTS -> false;
            case RECLAIMING -> {
                savedNanos = nanoTime.getAsLong(); // a pass saves the manifest
                yield true;
            }
            case AWAITING_COMMITS -> write.isProposal() && queue.letTruncationsPass();
            case EXHAUSTED ->
                throw new StoppedMember("the write-ahead log is full of entries that are not committed, or whose"
                        + " replicas are closed; reopen or delete those replicas, or raise raft.log.shared.bytes");
        };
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
        if (peek() == null) {
            space.queueEmptied();
        }
        space.maintain(state == State.ACTIVE);
        boolean seals = state == State.IDLE && rounds.needsSeal();
        state = State.IDLE;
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

    private void saveLastManifest() {
        try {
            rounds.saveManifest(files.first());
        } catch (IOException | RuntimeException failure) {
            LOG.warn("could not write the manifest; the next start replays the write-ahead log instead", failure);
        }
    }

    private void failAll(IOException reason) {
        rounds.takeWrites().forEach(write -> write.fail(reason));
        for (Write next = queue.peek(); next != null; next = queue.peek()) {
            fail(next, reason);
        }
    }

    private void fail(Write write, IOException reason) {
        queue.remove(write);
        write.fail(reason);
    }
}
