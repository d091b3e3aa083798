package io.flotilla.cli.command;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

/**
 * Paces a polling loop up to a deadline, and reports progress on stderr. The work in the cluster does not depend on the
 * poller, and continues if the command stops waiting.
 */
public final class ProgressPoller {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final PrintStream err;
    private final String subject;
    private final long deadlineNanos;
    private final long intervalNanos;
    private String lastReported = "";

    /**
     * @param subject what is waited for, such as {@code an operation}
     */
    public ProgressPoller(PrintStream err, String subject, Duration timeout) {
        this(err, subject, timeout, POLL_INTERVAL);
    }

    /** @param interval the time between polls; choose a longer one for polls that are expensive for the cluster */
    public ProgressPoller(PrintStream err, String subject, Duration timeout, Duration interval) {
        this.err = err;
        this.subject = subject;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
        this.intervalNanos = interval.toNanos();
    }

    /** Prints the progress if it has changed. */
    public void report(String progress) {
        if (!progress.equals(lastReported)) {
            lastReported = progress;
            err.print(progress + "\n");
            err.flush();
        }
    }

    /** Sleeps until the next poll. Returns false immediately if the deadline has passed. */
    public boolean awaitNextPoll() {
        long leftNanos = deadlineNanos - System.nanoTime();
        if (leftNanos <= 0) {
            return false;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(Math.min(leftNanos, intervalNanos));
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for " + subject + ", which continues");
        }
    }
}
