package io.flotilla.mirror.copy;

import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.MirrorWriter;
import io.flotilla.client.TopicPartition;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.mirror.source.SourceException;
import io.flotilla.mirror.source.SourceReader;
import io.flotilla.mirror.source.TypedRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The loop that copies the records of all partitions. It polls the source, starts the requests that are due, and handles their
 * results. It stops polling while too much waits for the target (backpressure).
 *
 * <p>Threading: one thread calls {@link #run}; the other methods may be called by any thread, and hand their work to it.
 */
public final class RecordCopier {
    static final long HELD_BYTES_MAX = 32 << 20;

    private static final int STARTING_MAX = 64;
    private static final int REQUESTS_MAX = 512;
    private static final Duration FETCH_WAIT = Duration.ofMillis(100);
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Small writes wait this long for more records, and longer with many partitions, since each round describes their topics. */
    private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long LINGER_NANOS_PER_PARTITION = TimeUnit.MICROSECONDS.toNanos(100);

    /** The source's offsets are looked up every second, but those of no more than 200 partitions a second. */
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long SAMPLE_NANOS_PER_PARTITION = TimeUnit.MILLISECONDS.toNanos(5);

    private final SourceCluster source;
    private final MirrorWriter target;
    private final SourceReader reader;
    private final Comparisons comparisons;
    private final PartitionCopy.Shared shared;

    /** Bounded by the requests in flight: one for each partition, and the samples of a request timeout. */
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();

    /** In the order in which they get their next request, so that none starves. */
    private final Map<TopicPartition, PartitionCopy> partitions = new LinkedHashMap<>();

    private final Map<String, MirroredTopic> topics = new HashMap<>();
    private final SourceReader.Listener listener = new Dispatcher();

    private volatile boolean stopping;
    private boolean hasAllTopics;
    private long nextWriteNanos = System.nanoTime();
    private long nextSampleNanos = System.nanoTime();

    /** The caller must call {@link #run}, which releases the resources when it ends. */
    public RecordCopier(SourceCluster source, MirrorWriter target) {
        this.source = source;
        this.target = target;
        this.reader = source.reader(FETCH_WAIT);
        this.comparisons = new Comparisons(source, target);
        this.shared = new PartitionCopy.Shared(reader, this::post, comparisons, System::nanoTime);
    }

    private void post(Runnable event) {
        events.add(event);
        reader.wakeup();
    }

    /**
     * Copies a topic, or continues with other settings or more partitions.
     *
     * @param earlier what the brokers know of an earlier mirror's progress
     */
    public void follow(MirroredTopic topic, Optional<MirrorAdmin.Topic> earlier) {
        post(() -> {
            MirroredTopic before = topics.put(topic.name(), topic);
            if (before != null && !before.sourceId().equals(topic.sourceId())) {
                remove(topic.name()::equals);
            }
            for (int number = 0; number < topic.partitionCount(); number++) {
                partitions
                        .computeIfAbsent(
                                new TopicPartition(topic.name(), number),
                                partition -> new PartitionCopy(
                                        topic,
                                        new PartitionCalls(source, target, partition, topic.sourceId()),
                                        earlier,
                                        shared))
                        .update(topic);
            }
        });
    }

    /** Until this call every topic counts as catching up, so that nobody takes the first topics for all. */
    public void allTopicsFollowed() {
        post(() -> hasAllTopics = true);
    }

    /** Stops all partitions of a topic, as if each had found the cause. */
    public void stopTopic(String name, Diverged cause) {
        post(() -> partitions.values().stream()
                .filter(copy -> copy.partition().topic().equals(name)
                        && copy.stopReason().isEmpty())
                .forEach(copy -> copy.fail(cause)));
    }

    /** Forgets a topic. */
    public void drop(String name) {
        post(() -> {
            topics.remove(name);
            remove(name::equals);
        });
    }

    private void remove(Predicate<String> ofTopic) {
        List<PartitionCopy> removed = partitions.values().stream()
                .filter(copy -> ofTopic.test(copy.partition().topic()))
                .toList();
        for (PartitionCopy copy : removed) {
            partitions.remove(copy.partition());
            copy.close();
        }
    }

    public CompletableFuture<CopyStatus> status() {
        CompletableFuture<CopyStatus> status = new CompletableFuture<>();
        post(() -> status.complete(CopyStatus.of(
                source.address(), partitions.values(), hasAllTopics, System.nanoTime(), 3 * sampleNanos())));
        return status;
    }

    /** Makes {@link #run} return. Writes in flight may or may not be stored, which the next mirror finds out. */
    public void stop() {
        stopping = true;
        post(() -> {});
    }

    /** Copies until {@link #stop}. */
    public void run() throws InterruptedException {
        try (reader;
                comparisons) {
            while (!stopping) {
                for (Runnable event = events.poll(); event != null; event = events.poll()) {
                    event.run();
                }
                long nowNanos = System.nanoTime();
                sampleIfDue(nowNanos);
                long heldBytes = startRequests(nowNanos);
                long waitNanos = nextWriteNanos - nowNanos > 0 ? nextWriteNanos - nowNanos : IDLE_NANOS;
                if (heldBytes < HELD_BYTES_MAX && !reader.isEmpty()) {
                    reader.poll(Duration.ofNanos(waitNanos).plusMillis(1), listener);
                } else {
                    Optional.ofNullable(events.poll(waitNanos, TimeUnit.NANOSECONDS))
                            .ifPresent(Runnable::run);
                }
            }
        }
    }

    private long sampleNanos() {
        return Math.max(SAMPLE_NANOS, partitions.size() * SAMPLE_NANOS_PER_PARTITION);
    }

    /** A failed lookup needs no report: the lag grows, and the refresh of the topics names the cause. */
    private void sampleIfDue(long nowNanos) {
        if (nowNanos - nextSampleNanos < 0) {
            return;
        }
        nextSampleNanos = nowNanos + sampleNanos();
        for (PartitionCopy copy : partitions.values()) {
            if (copy.stopReason().isEmpty()) { // otherwise the offsets may be those of another log
                var unusedEnd = source.offset(copy.partition(), SourceCluster.Bound.STABLE_END)
                        .thenAccept(end -> post(() -> copy.progress().sampled(end, nowNanos)));
                var unusedStart = source.offset(copy.partition(), SourceCluster.Bound.START)
                        .thenAccept(start -> post(() -> copy.progress().sourceStartsAt(start)));
            }
        }
    }

    /** Returns the bytes that wait for the target. */
    private long startRequests(long nowNanos) {
        long heldBytes = 0;
        int starting = 0;
        int requests = 0;
        List<PartitionCopy> due = new ArrayList<>();
        for (PartitionCopy copy : partitions.values()) {
            heldBytes += copy.heldBytes();
            starting += copy.isStarting() ? 1 : 0;
            requests += copy.isRequesting() ? 1 : 0;
            if (copy.wantsToWrite() || copy.wantsToStart(nowNanos)) {
                due.add(copy);
            }
        }
        boolean lingered = nowNanos - nextWriteNanos >= 0;
        for (PartitionCopy copy : due) {
            boolean writes = copy.wantsToWrite();
            if (requests < REQUESTS_MAX && (writes ? lingered || copy.hasFullBatch() : starting < STARTING_MAX)) {
                requests++;
                partitions.remove(copy.partition());
                partitions.put(copy.partition(), copy);
                if (writes) {
                    copy.write();
                    nextWriteNanos = lingered
                            ? nowNanos + LINGER_NANOS + partitions.size() * LINGER_NANOS_PER_PARTITION
                            : nextWriteNanos;
                } else {
                    starting++;
                    copy.start();
                }
            }
        }
        return heldBytes;
    }

    private final class Dispatcher implements SourceReader.Listener {
        @Override
        public void read(TopicPartition partition, List<TypedRecord> records, long position, long stableEnd) {
            copyOf(partition).read(records, position, stableEnd);
        }

        @Override
        public void outOfRange(TopicPartition partition) {
            copyOf(partition).retryLater();
        }

        @Override
        public void failed(TopicPartition partition, SourceException cause) {
            copyOf(partition).fail(cause);
        }

        private PartitionCopy copyOf(TopicPartition partition) {
            return Objects.requireNonNull(partitions.get(partition));
        }
    }
}
