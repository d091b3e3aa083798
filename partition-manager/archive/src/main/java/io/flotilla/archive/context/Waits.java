package io.flotilla.archive.context;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.ProposalErrors;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The bounded waits of the archive's threads, which may block. An interrupt ends each of them. */
public final class Waits {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Waits() {}

    /** Waits for a proposal or a call to another broker, and throws its {@link LogException}. */
    @CanIgnoreReturnValue
    public static <T> T resultOf(CompletableFuture<T> future) throws InterruptedIOException {
        try {
            return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw ProposalErrors.asLogException(failed.getCause());
        } catch (TimeoutException late) {
            throw new Refused(
                    ErrorCode.TIMEOUT, "the cluster did not respond within " + TIMEOUT.toSeconds() + " s; try again");
        } catch (InterruptedException stopping) {
            throw interrupted();
        }
    }

    public static void sleep(Duration duration) throws InterruptedIOException {
        try {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        } catch (InterruptedException stopping) {
            throw interrupted();
        }
        checkInterrupt();
    }

    public static void checkInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw interrupted();
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the work was stopped");
    }
}
