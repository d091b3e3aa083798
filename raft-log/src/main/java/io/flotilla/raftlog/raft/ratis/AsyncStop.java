package io.flotilla.raftlog.raft.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a part of Ratis on a separate daemon thread, because Ratis waits up to a day for its thread pools. A caller
 * that times out can wait for the same stop again later.
 */
final class AsyncStop {
    private static final Logger LOG = LoggerFactory.getLogger(AsyncStop.class);
    private static final String THREAD = "raft-stop";

    private final String what;
    private final String threadsNamed;
    private final CompletableFuture<Void> over;

    private AsyncStop(String what, String threadsNamed, CompletableFuture<Void> over) {
        this.what = what;
        this.threadsNamed = threadsNamed;
        this.over = over;
    }

    /** @param threadsNamed a substring of the names of the threads whose stacks are logged on a timeout */
    static AsyncStop begin(String what, String threadsNamed, Runnable stopping) {
        return new AsyncStop(what, threadsNamed, CompletableFuture.runAsync(stopping, task -> {
            Thread thread = new Thread(task, THREAD + "-" + threadsNamed);
            thread.setDaemon(true);
            thread.start();
        }));
    }

    boolean isDone() {
        return over.isDone();
    }

    /** @throws IOException if the stop failed or timed out; a timeout logs the threads' stacks */
    void await(Duration timeout) throws IOException {
        try {
            over.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            throw new IOException(what + " did not stop cleanly", failure.getCause());
        } catch (TimeoutException late) {
            LOG.warn("{} has not stopped within {}; its threads are at{}", what, timeout, stacks());
            throw new IOException(what + " did not stop within " + timeout, late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + what + " stopped");
        }
    }

    private String stacks() {
        StringBuilder stacks = new StringBuilder();
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            if (thread.getName().contains(threadsNamed)) {
                stacks.append("\n  ").append(thread.getName()).append(' ').append(thread.getState());
                for (StackTraceElement element : stack) {
                    stacks.append("\n    ").append(element);
                }
            }
        });
        return stacks.toString();
    }
}
