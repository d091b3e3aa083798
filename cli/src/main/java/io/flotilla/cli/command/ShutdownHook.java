package io.flotilla.cli.command;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shuts a running command down gracefully on Ctrl-C or SIGTERM. The process then exits with the JVM's own status, 130
 * or 143.
 */
public final class ShutdownHook implements AutoCloseable {
    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread hook;

    private ShutdownHook(Runnable requestStop, Duration timeout, Runnable onTimeout) {
        this.hook = new Thread(
                () -> {
                    requestStop.run();
                    if (!isFinishedWithin(timeout)) {
                        onTimeout.run();
                    }
                },
                "interruption");
    }

    /**
     * Installs the hook. Closing it signals that the command has finished.
     *
     * @param requestStop asks the command to finish
     * @param timeout     how long the process waits for the command to finish
     * @param onTimeout   runs if the command has not finished by then; must limit its own duration
     */
    public static ShutdownHook install(Runnable requestStop, Duration timeout, Runnable onTimeout) {
        ShutdownHook shutdownHook = new ShutdownHook(requestStop, timeout, onTimeout);
        Runtime.getRuntime().addShutdownHook(shutdownHook.hook);
        return shutdownHook;
    }

    private boolean isFinishedWithin(Duration timeout) {
        try {
            return finished.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        finished.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyStopping) {
            // The process exits with the signal's status regardless of what happens here.
        }
    }
}
