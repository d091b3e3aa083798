package io.flotilla.client.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;

/**
 * A shutdown hook that flushes the producers that are still open when the JVM exits, because {@code main} returned or
 * threw or {@code System.exit} was called. The sender threads are daemons, and would otherwise lose records silently.
 * The hook waits briefly, and then reports how many records are left.
 *
 * <p>A callback that calls {@code System.exit} waits for this hook, and so blocks its sender thread. The hook does not
 * wait for such a producer.
 *
 * <p>The hook closes nothing, because the application's own hooks run concurrently and may still send and close.
 *
 * <p>Threading: thread-safe.
 */
final class ShutdownFlusher {
    /** Less than Docker's 10 s between SIGTERM and SIGKILL, so that there is time to report lost records. */
    static final Duration WAIT_MAX = Duration.ofSeconds(5);

    /**
     * How long a callback may block the sender thread before its producer is skipped. A healthy loop is free within
     * microseconds.
     */
    private static final Duration CALLBACK_MAX = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ShutdownFlusher.class);
    private static final ShutdownFlusher OF_PROCESS = new ShutdownFlusher();

    @GuardedBy("this")
    private final Set<FlotillaProducer> open = new LinkedHashSet<>();

    /** Registered only while a producer is open, so that an unloaded application leaves nothing behind. */
    @GuardedBy("this")
    private @Nullable Thread hook;

    private ShutdownFlusher() {}

    static ShutdownFlusher ofProcess() {
        return OF_PROCESS;
    }

    synchronized void opened(FlotillaProducer producer) {
        open.add(producer);
        if (hook == null) {
            Thread added = new Thread(this::flushAll, "flotilla-last-records");
            try {
                Runtime.getRuntime().addShutdownHook(added);
                hook = added;
            } catch (IllegalStateException endingAlready) {
                LOG.debug("a producer was created during JVM shutdown: close it, or its last records may be lost");
            }
        }
    }

    synchronized void closed(FlotillaProducer producer) {
        open.remove(producer);
        Thread added = hook;
        if (open.isEmpty() && added != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(added);
                hook = null;
            } catch (IllegalStateException running) {
                LOG.debug("the last producer was closed during JVM shutdown");
            }
        }
    }

    private synchronized List<FlotillaProducer> open() {
        return List.copyOf(open);
    }

    private void flushAll() {
        long deadlineNanos = System.nanoTime() + WAIT_MAX.toNanos();
        Map<FlotillaProducer, CompletableFuture<Void>> producers = new LinkedHashMap<>();
        open().forEach(producer -> producers.put(producer, producer.senderIdle()));
        CompletableFuture.allOf(producers.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, CALLBACK_MAX.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        int unacknowledged = 0;
        int held = 0;
        for (Map.Entry<FlotillaProducer, CompletableFuture<Void>> producer : producers.entrySet()) {
            if (producer.getValue().isDone()) {
                unacknowledged += producer.getKey().recordsLostAfter(Math.max(0, deadlineNanos - System.nanoTime()));
            } else {
                held += producer.getKey().recordsLostAfter(0);
            }
        }
        reportLost(unacknowledged, "no broker acknowledged them within " + WAIT_MAX.toSeconds() + " s more");
        reportLost(
                held,
                "a callback holds the thread that sends them, as one does that calls System.exit: let another thread"
                        + " end the program");
    }

    private static void reportLost(int records, String reason) {
        if (records > 0) {
            report(records + " records may be lost: the program ended without close() of their producer, and " + reason
                    + ". Close each producer before the end, and check the futures of send");
        }
    }

    /** Reports lost records even if the application has no logger. */
    @SuppressWarnings("SystemOut")
    private static void report(String message) {
        if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
            System.err.println("flotilla: " + message);
        } else {
            LOG.error(message);
        }
    }
}
