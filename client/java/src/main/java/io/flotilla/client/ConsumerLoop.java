package io.flotilla.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a handler for a group's records on a dedicated thread, until the loop is closed or the handler fails. The
 * handler is called for one poll at a time. For more parallelism, start more loops in the same group.
 *
 * <p>Threading: thread-safe.
 */
public final class ConsumerLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerLoop.class);

    /** The timeout of each poll; a wakeup ends it earlier. */
    private static final Duration POLL = Duration.ofMinutes(1);

    private final GroupConsumer consumer;
    private final GroupSettings settings;
    private final RecordHandler handler;
    private final Thread thread;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile boolean stopping;

    private ConsumerLoop(GroupConsumer consumer, GroupSettings settings, RecordHandler handler) {
        this.consumer = consumer;
        this.settings = settings;
        this.handler = handler;
        this.thread = new Thread(this::run, "flotilla-loop-" + settings.group());
    }

    /** The caller owns the loop; the loop owns the consumer. */
    static ConsumerLoop start(GroupConsumer consumer, GroupSettings settings, RecordHandler handler) {
        ConsumerLoop loop = new ConsumerLoop(consumer, settings, handler);
        loop.thread.start();
        return loop;
    }

    private void run() {
        try (consumer) {
            while (!stopping) {
                List<ConsumerRecord> records = next();
                if (!records.isEmpty()) {
                    handler.handle(records);
                    commitIfAsked();
                }
            }
        } catch (Throwable failure) { // the owner must be notified of any failure
            LOG.error("consumer loop ended with a failure group={}", settings.group(), failure);
            end.completeExceptionally(failure);
            return;
        }
        end.complete(null);
    }

    private List<ConsumerRecord> next() {
        try {
            return consumer.poll(POLL);
        } catch (WakeupException stop) {
            return List.of();
        }
    }

    /** Commits the last poll's records, since no further poll will mark them as processed. */
    private void commitIfAsked() {
        if (stopping && !settings.autoCommitInterval().isZero()) {
            consumer.commit();
        }
    }

    /**
     * Returns a future that completes when the loop has ended: exceptionally if it failed, and normally after
     * {@link #close}.
     */
    public CompletableFuture<Void> end() {
        return end.copy();
    }

    /**
     * Stops the loop after the handler has returned, commits the processed records, and leaves the group. Blocks until
     * that is done, unless the handler itself calls it. It may be called more than once.
     *
     * @throws CancellationException if the thread is interrupted; its interrupt flag stays set
     */
    @Override
    public void close() {
        stopping = true;
        consumer.wakeup();
        if (Thread.currentThread() == thread) {
            return;
        }
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("closing the loop was interrupted");
        }
    }
}
