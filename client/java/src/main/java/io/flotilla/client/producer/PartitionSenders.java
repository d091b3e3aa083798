package io.flotilla.client.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.TopicMetadata;
import io.flotilla.client.transport.EventLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The senders of one producer, one for each partition that it writes to. Idle senders are retired, so that neither the
 * producer nor the brokers keep state for partitions that are no longer used, such as those of deleted topics.
 *
 * <p>Threading: thread-safe.
 */
final class PartitionSenders {
    private static final int CHECKS_PER_IDLE_TIME = 4;

    private final ConcurrentHashMap<TopicPartition, PartitionSender> senders = new ConcurrentHashMap<>();
    private final BiFunction<TopicPartition, TopicMetadata, PartitionSender> factory;
    private final EventLoop loop;
    private final long idleNanos;
    private final Consumer<Set<String>> onRetired;

    @GuardedBy("this")
    private boolean closed;

    /**
     * @param loop the sender thread
     * @param idle how long a sender is idle before it is retired
     * @param onRetired is called on the sender thread after senders were retired and before new ones replace them, with
     *     the topics that still have senders
     */
    PartitionSenders(
            BiFunction<TopicPartition, TopicMetadata, PartitionSender> factory,
            EventLoop loop,
            Duration idle,
            Consumer<Set<String>> onRetired) {
        this.factory = factory;
        this.loop = loop;
        this.idleNanos = idle.toNanos();
        this.onRetired = onRetired;
        scheduleIdleCheck();
    }

    /**
     * @param topic the topic's current metadata
     * @throws IllegalStateException if the producer is closed
     */
    PartitionSender of(TopicPartition partition, TopicMetadata topic) {
        PartitionSender known = senders.get(partition);
        return known != null ? known : create(partition, topic);
    }

    private synchronized PartitionSender create(TopicPartition partition, TopicMetadata topic) {
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        return senders.computeIfAbsent(partition, absent -> factory.apply(partition, topic));
    }

    /** Returns the sender that replaces a retired one. */
    PartitionSender successorOf(PartitionSender ended) {
        senders.remove(ended.partition(), ended);
        return of(ended.partition(), ended.accumulator().limit().topic());
    }

    Collection<PartitionSender> all() {
        return senders.values();
    }

    /** Stops creating senders, and returns the existing ones. */
    synchronized List<PartitionSender> close() {
        closed = true;
        return List.copyOf(senders.values());
    }

    private void scheduleIdleCheck() {
        loop.schedule(
                () -> {
                    if (!loop.isClosed()) {
                        retireIdle();
                        scheduleIdleCheck();
                    }
                },
                idleNanos / CHECKS_PER_IDLE_TIME);
    }

    private void retireIdle() {
        long latestNanos = System.nanoTime() - idleNanos;
        boolean retired = false;
        for (Map.Entry<TopicPartition, PartitionSender> entry : senders.entrySet()) {
            if (entry.getValue().retire(latestNanos)) {
                senders.remove(entry.getKey(), entry.getValue());
                retired = true;
            }
        }
        if (retired) {
            onRetired.accept(
                    senders.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        }
    }
}
