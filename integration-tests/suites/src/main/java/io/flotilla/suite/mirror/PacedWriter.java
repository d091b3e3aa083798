package io.flotilla.suite.mirror;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/** Calls a writer at a fixed rate on a thread of its own, until it is closed. Closing throws the writer's failure. */
final class PacedWriter implements AutoCloseable {
    private final CompletableFuture<Void> finished;
    private volatile boolean closing;

    /** @param write gets 0, 1, 2, … */
    PacedWriter(String name, int perSecond, LongConsumer write) {
        finished = CompletableFuture.runAsync(() -> run(perSecond, write), task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        });
    }

    private void run(int perSecond, LongConsumer write) {
        long beganNanos = System.nanoTime();
        for (long number = 0; !closing; number++) {
            LockSupport.parkNanos(beganNanos + number * 1_000_000_000 / perSecond - System.nanoTime());
            write.accept(number);
        }
    }

    static void pause(Duration duration) {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, duration.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public void close() {
        closing = true;
        finished.join();
    }
}
