package io.flotilla.raftlog.raft.ratis.wal;

import static org.apache.ratis.util.Preconditions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Finds space for the next write: in a new file, or else by passes of the {@link Reclaimer}.
 *
 * <p>Threading: confined to the writer, except for {@link #state} and {@link #committed}.
 */
final class SpaceAllocator {
    /** How long writes wait for a commit when the log is full. A follower learns of commits later than its leader. */
    private static final Duration COMMIT_WAIT_MAX = Duration.ofSeconds(10);

    /** A write that may not start a file goes through these from the top. Every round returns to the first. */
    enum State {
        /** No write has lacked space since the last round. */
        AVAILABLE,
        /** The next pass waits for the checkpoints that save it from copying entries. */
        AWAITING_CHECKPOINTS,
        /** A pass frees the oldest files, after which the write tries again. */
        RECLAIMING,
        /** Passes over the whole log have freed nothing, so only a commit or a truncation can help. */
        AWAITING_COMMITS,
        /** Neither came in time, so writes that do not fit fail. */
        EXHAUSTED
    }

    private final WalFiles files;
    private final Members members;
    private final RoundWriter rounds;
    private final Geometry geometry;
    private final LongSupplier nanoTime;
    private final Reclaimer reclaimer;
    private volatile State state = State.AVAILABLE;
    private volatile boolean committedSincePass;

    /** The files that writes have started since the last pass. The one that recovery continues counts too. */
    private int filesSincePass = 1;

    /** The passes since the last round or since one left fewer files than {@link #fewestFiles}. */
    private int futilePasses;

    private long fewestFiles;
    private long passNanos;
    private long uncommittedBytes;

    SpaceAllocator(WalFiles files, Members members, RoundWriter rounds, Geometry geometry, LongSupplier nanoTime) {
        this.files = files;
        this.members = members;
        this.rounds = rounds;
        this.geometry = geometry;
        this.nanoTime = nanoTime;
        this.reclaimer = new Reclaimer(files, members, rounds, geometry, nanoTime);
    }

    State state() {
        return state;
    }

    /** Reports a commit, after which another pass may free more. */
    void committed() {
        committedSincePass = true;
    }

    boolean fits(Write write) {
        return rounds.fits(write.record()) && (!write.isProposal() || files.count() <= geometry.filesFor(true));
    }

    /**
     * Takes one step toward space for a write that does not fit.
     *
     * @return {@code AVAILABLE} if it has started a file for the write, and otherwise the new state
     */
    State allocate(Write write, boolean mayWait) throws IOException {
        assertTrue(state != State.AVAILABLE || futilePasses == 0, "passes were counted although no write lacked space");
        if (files.count() < geometry.filesFor(write.isProposal())) {
            roll();
            assertTrue(rounds.fits(write.record()), "%s does not fit into an empty file", write.record());
            return State.AVAILABLE;
        }
        state = State.AWAITING_CHECKPOINTS; // before they are checked, so that one that completes now wakes the writer
        if (!reclaimer.isReady() && !reclaimer.isStalled() && mayWait) {
            return state;
        }
        if ((long) futilePasses * geometry.filesPerReclaim() > geometry.files()) {
            if (!committedSincePass) {
                boolean waits = mayWait && nanoTime.getAsLong() - passNanos < COMMIT_WAIT_MAX.toNanos();
                state = waits ? State.AWAITING_COMMITS : State.EXHAUSTED;
                return state;
            }
            futilePasses = 0;
        }
        state = State.RECLAIMING;
        fewestFiles = futilePasses == 0 ? files.count() : fewestFiles;
        reclaim();
        futilePasses = files.count() < fewestFiles ? 1 : futilePasses + 1;
        fewestFiles = Math.min(fewestFiles, files.count());
        return state;
    }

    private void roll() throws IOException {
        rounds.roll();
        filesSincePass++;
        reclaimer.requestCheckpoints();
        limitUncommitted();
    }

    /** Reports that a round has found space. */
    void allocated() {
        state = State.AVAILABLE;
        futilePasses = 0;
    }

    /** Runs a pass before writes have to wait for it, at most once for each new file. Returns whether it did. */
    boolean reclaimIfDue() throws IOException {
        boolean due = filesSincePass > 0 && reclaimer.isDue() && reclaimer.isReady();
        if (due) {
            reclaim();
        }
        return due;
    }

    private void reclaim() throws IOException {
        assertTrue(reclaimer.isDue(), "a pass over only %s files could free the newest one", files.count());
        filesSincePass = 0;
        committedSincePass = false;
        reclaimer.run();
        passNanos = nanoTime.getAsLong();
    }

    /** Reports that no write is waiting, so that the next one gets passes of its own. */
    void queueEmptied() {
        futilePasses = 0;
    }

    /** @param active whether writes have completed since the last call */
    void maintain(boolean active) {
        if (state != State.AVAILABLE || (active && !reclaimer.isReady())) {
            reclaimer.requestCheckpoints(); // it examines all members, as each new file does
        }
        if (isOverBudget()) {
            limitUncommitted();
        }
    }

    /** Keeps groups that cannot commit from filling the log, after which no group could commit. */
    private void limitUncommitted() {
        uncommittedBytes =
                members.all().stream().mapToLong(MemberState::uncommittedBytes).sum();
        for (MemberState member : members.all()) {
            MemberLog log = member.log;
            if (log != null) {
                log.pauseProposalsUntil(isOverBudget() ? member.end() - 1 : -1);
            }
        }
    }

    private boolean isOverBudget() {
        return uncommittedBytes > geometry.uncommittedBytesMax();
    }
}
