package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.io.DiskFullErrors;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ReplicatedState;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a member is open, stopping or failed, and stops it on its first failure.
 *
 * <p>Threading: thread-safe; no method blocks, because Ratis calls them under its locks.
 */
final class MemberLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLifecycle.class);

    private static final long RETRY_MILLIS = 10;

    private final GroupId id;
    private final ReplicatedState state;
    private final HostThreads threads;

    private final AtomicReference<@Nullable Throwable> cause = new AtomicReference<>();
    private final AtomicReference<@Nullable IOException> logFailure = new AtomicReference<>();
    private final AtomicBoolean failureReported = new AtomicBoolean();

    private volatile RaftServer.@Nullable Division division;
    private volatile boolean stopping;
    private volatile boolean stopped;
    private volatile @Nullable IOException closeFailure;

    MemberLifecycle(GroupId id, ReplicatedState state, HostThreads threads) {
        this.id = id;
        this.state = state;
        this.threads = threads;
    }

    void opening(RaftServer.Division opening) {
        division = opening;
    }

    /** Returns Ratis's part of the member; null until Ratis has created it. */
    RaftServer.@Nullable Division division() {
        return division;
    }

    RaftServer.Division requireDivision() {
        return Objects.requireNonNull(division);
    }

    /** Returns Ratis's part of the member; empty before it is open and after the member has failed. */
    Optional<RaftServer.Division> working() {
        return cause.get() == null ? Optional.ofNullable(division) : Optional.empty();
    }

    /** Stops the member because of a failure. The first cause counts. */
    void fail(Throwable failure) {
        if (cause.compareAndSet(null, failure)) {
            LOG.error("member is stopping group={}", id, failure);
            // On a worker, because closing waits for the threads that report failures.
            run(threads.work(), () -> requireDivision().close());
        }
    }

    /** Records why the member did not start. Ratis's part of it is then incomplete, and cannot be asked. */
    void startFailed(Exception failure) {
        cause.compareAndSet(null, failure);
    }

    boolean hasFailed() {
        return cause.get() != null;
    }

    /**
     * Stops the member because its log has failed. A full disk does not make the log untrusted: it has only rejected a
     * write.
     */
    void logFailed(IOException failure) {
        boolean isFirst = !DiskFullErrors.isCauseOf(failure) && logFailure.compareAndSet(null, failure);
        if (isFirst && cause.get() != null) {
            LOG.error("the log of a stopping member has failed too group={}", id, failure);
        }
        fail(failure);
    }

    /** Returns the failure after which the end of the log may be readable without being on disk, if there was one. */
    Optional<IOException> logFailure() {
        return Optional.ofNullable(logFailure.get());
    }

    /**
     * Stops a member that has lost a thread or task. That is expected of one that is already stopping, and only logged.
     */
    void threadEnded(Thread thread, Throwable failure) {
        if (stopping || stopped || cause.get() != null) {
            LOG.info("thread {} of a stopping member failed group={}: {}", thread.getName(), id, failure.toString());
        } else {
            fail(StopReasons.ofThread(thread, failure));
        }
    }

    /** Records that the host is stopping the member on purpose. */
    void stopping() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    /** Returns whether the host is stopping the member, and the member has not failed. */
    boolean isGracefulStop() {
        return stopping && cause.get() == null;
    }

    /**
     * Records that the state machine is closed.
     *
     * @param failure why it did not close cleanly; null if it did
     */
    void stopped(@Nullable IOException failure) {
        stopped = true;
        closeFailure = failure;
    }

    boolean isStopped() {
        return stopped;
    }

    boolean isStoppingOrStopped() {
        return stopping || stopped;
    }

    /** Returns why the state machine did not close cleanly, if it did not. */
    Optional<IOException> closeFailure() {
        return Optional.ofNullable(closeFailure);
    }

    /** Notifies the state machine, once, why the member has stopped unexpectedly. */
    void reportFailure() {
        if (cause.get() == null) {
            cause.compareAndSet(null, StopReasons.ofRatis(id, requireDivision()));
        }
        if (failureReported.compareAndSet(false, true)) {
            Throwable reported = Objects.requireNonNull(cause.get());
            run(threads.notifications(), () -> state.failed(reported));
        }
    }

    private void run(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException closed) {
            LOG.debug("host closed, skipped a task of group {}", id, closed);
        } catch (Error noThread) { // without a retry, a failed member would keep running
            runLater(executor, task);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for it
    private void runLater(Executor executor, Runnable task) {
        try {
            threads.timer().schedule(() -> run(executor, task), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("host closed, skipped a task of group {}", id, closed);
        }
    }
}
