package io.flotilla.examples;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Turns Ctrl-C and SIGTERM into a graceful shutdown: it notifies the program, and the JVM waits until the program has
 * closed everything.
 */
final class StopSignal implements AutoCloseable {
    private static final Duration FINISH_MAX = Duration.ofSeconds(20);

    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile boolean stopping;
    private volatile Runnable wakeup = () -> {};

    /** Installs the shutdown hook. Close the result after all other resources. */
    static StopSignal listen() {
        StopSignal signal = new StopSignal();
        Runtime.getRuntime().addShutdownHook(new Thread(signal::stop, "stop"));
        return signal;
    }

    private void stop() {
        stopping = true;
        wakeup.run();
        try {
            if (!finished.await(FINISH_MAX.toSeconds(), TimeUnit.SECONDS)) {
                System.err.println("gave up after " + FINISH_MAX.toSeconds() + " s of closing");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** @param wakes wakes the waiting thread, so that it checks {@link #isStopping} */
    void wakes(Runnable wakes) {
        wakeup = wakes;
    }

    boolean isStopping() {
        return stopping;
    }

    @Override
    public void close() {
        finished.countDown();
    }
}
