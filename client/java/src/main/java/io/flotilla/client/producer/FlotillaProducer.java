package io.flotilla.client.producer;

import io.flotilla.client.ClientSettings;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.RecordMetadata;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.intercept.SendInterceptors;
import io.flotilla.client.metadata.MetadataCache;
import io.flotilla.client.metadata.TopicMetadata;
import io.flotilla.client.parts.ValueSplitter;
import io.flotilla.client.transport.AppendStreams;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.client.transport.LoopFuture;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.RecordHeader;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Producer}. It validates, partitions and buffers records on the caller's thread, and owns the sender
 * thread.
 *
 * <p>Threading: thread-safe.
 */
public final class FlotillaProducer implements Producer {
    private static final Logger LOG = LoggerFactory.getLogger(FlotillaProducer.class);

    /** The smallest part of a split value. Smaller parts would be mostly headers. */
    private static final int PART_BYTES_MIN = 512;

    /** How long a partition is idle before its state is released, in the producer and on the leader's stream. */
    private static final Duration IDLE_TIME_MAX = Duration.ofMinutes(5);

    private static final Duration LOOP_END_TIMEOUT = Duration.ofSeconds(5);

    private final ProducerSettings settings;
    private final MetadataCache metadata;
    private final Clock clock;
    private final Runnable onClosed;
    private final SendInterceptors interceptors;
    private final BufferBudget budget;
    private final BatchTracker tracker;
    private final Partitioner partitioner;
    private final EventLoop loop;
    private final PartitionSenders senders;
    private volatile boolean closed;

    /**
     * @param onClosed called once when the producer is closed
     */
    public FlotillaProducer(
            ClientSettings client,
            ProducerSettings settings,
            Channels channels,
            BrokerCalls calls,
            MetadataCache metadata,
            Clock clock,
            Runnable onClosed) {
        this(client, settings, channels, calls, metadata, clock, onClosed, IDLE_TIME_MAX, Optional.empty());
    }

    /** Creates a producer all of whose records are part of transactions. Its owner calls {@link #endTransaction} after each. */
    public FlotillaProducer(
            ClientSettings client,
            ProducerSettings settings,
            Channels channels,
            BrokerCalls calls,
            MetadataCache metadata,
            Clock clock,
            Runnable onClosed,
            TransactionSource transactions) {
        this(client, settings, channels, calls, metadata, clock, onClosed, IDLE_TIME_MAX, Optional.of(transactions));
    }

    FlotillaProducer(
            ClientSettings client,
            ProducerSettings settings,
            Channels channels,
            BrokerCalls calls,
            MetadataCache metadata,
            Clock clock,
            Runnable onClosed,
            Duration idleTimeMax,
            Optional<TransactionSource> transactions) {
        this.settings = settings;
        this.metadata = metadata;
        this.clock = clock;
        this.onClosed = onClosed;
        this.interceptors = new SendInterceptors(settings.interceptors());
        this.budget = new BufferBudget(settings.bufferBytes());
        this.tracker = new BatchTracker(budget, client.metrics());
        this.partitioner = new Partitioner(settings.batchBytes(), RandomGenerator.getDefault());
        this.loop = new EventLoop("flotilla-producer");
        ProducerIdSource producerIds = new ProducerIdSource(calls, client.requestTimeout());
        PartitionSender.Context surroundings = new PartitionSender.Context(
                client,
                settings,
                new AppendStreams(
                        channels,
                        transactions.map(TransactionSource::transactionalId).orElse(""),
                        loop),
                metadata,
                producerIds,
                transactions,
                loop,
                tracker);
        this.senders = new PartitionSenders(
                (partition, topic) -> new PartitionSender(
                        partition,
                        topic,
                        new RecordAccumulator(
                                settings, new BatchLimit(topic), tracker::created, () -> new LoopFuture<>(loop)),
                        surroundings),
                loop,
                idleTimeMax,
                topics -> {
                    producerIds.retireShared();
                    partitioner.keepOnly(topics);
                });
        ShutdownFlusher.ofProcess().opened(this);
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord record) {
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        return interceptors.send(record, this::partitionAndAppend);
    }

    private CompletableFuture<RecordMetadata> partitionAndAppend(ProducerRecord record) {
        long startNanos = System.nanoTime();
        try {
            int size = RecordAccumulator.sizeOf(record);
            TopicMetadata topic = topicOf(record, startNanos);
            int partition = partitioner.partitionOf(record, topic, size);
            PartitionSender sender = senders.of(new TopicPartition(record.topic(), partition), topic);
            sender.accumulator().limit().described(topic);
            return needsSplitting(record, size, sender)
                    ? addParts(sender, record, partition, startNanos)
                    : addWhole(sender, record, size, startNanos);
        } catch (LogException refused) {
            return failed(SendOutcome.NOT_APPENDED.error(
                    refused.code(), "topic " + record.topic() + ": " + refused.getMessage(), refused));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return failed(SendOutcome.NOT_APPENDED.error(
                    ErrorCode.TIMEOUT, "the thread was interrupted while it waited to send"));
        }
    }

    private CompletableFuture<RecordMetadata> failed(LogException failure) {
        tracker.metrics().failed(1);
        return CompletableFuture.failedFuture(failure);
    }

    private CompletableFuture<RecordMetadata> addWhole(
            PartitionSender sender, ProducerRecord record, int size, long startNanos) throws InterruptedException {
        acquireBuffer(size, record, startNanos);
        return add(sender, record, size);
    }

    private boolean needsSplitting(ProducerRecord record, int size, PartitionSender sender) {
        byte[] value = record.value();
        return value != null
                && value.length <= settings.largeValueBytesMax()
                && value.length > 0
                && size + RecordBatch.HEADER_BYTES
                        > sender.accumulator().limit().batchBytesMax();
    }

    /** Parts are added as buffer space becomes free, so a value may be larger than the buffer. */
    private CompletableFuture<RecordMetadata> addParts(
            PartitionSender sender, ProducerRecord record, int partition, long startNanos) throws InterruptedException {
        byte[] value = Objects.requireNonNull(record.value());
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        headers.add(ValueSplitter.exampleHeader());
        int overheadBytes = RecordAccumulator.sizeOf(
                        ProducerRecord.of(record.topic(), record.key(), null).withHeaders(headers))
                + RecordBatch.HEADER_BYTES;
        int limit = sender.accumulator().limit().batchBytesMax();
        int partBytes = limit - overheadBytes;
        if (partBytes < PART_BYTES_MIN) {
            throw SendOutcome.NOT_APPENDED.error(
                    ErrorCode.RECORD_TOO_LARGE,
                    "key and headers leave no space for parts of the value: they take " + overheadBytes
                            + " bytes of the topic's " + BatchLimit.SETTING + " " + limit);
        }
        ValueSplitter parts = new ValueSplitter(
                record,
                partition,
                record.timestampMillis().orElseGet(clock::millis),
                value,
                partBytes,
                UUID.randomUUID());
        List<CompletableFuture<RecordMetadata>> sent = new ArrayList<>();
        while (parts.hasNext()) {
            ProducerRecord part = parts.next();
            sent.add(addWhole(sender, part, RecordAccumulator.sizeOf(part), startNanos));
        }
        return LargeValueResult.of(sent, new LoopFuture<>(loop));
    }

    private CompletableFuture<RecordMetadata> add(PartitionSender sender, ProducerRecord record, int size) {
        RecordAccumulator.Added added;
        try {
            added = sender.accumulator()
                    .add(record, record.timestampMillis().orElseGet(clock::millis), size, System.nanoTime());
        } catch (LogException | IllegalStateException refused) {
            budget.release(size);
            throw refused;
        }
        if (added == null) {
            return add(senders.successorOf(sender), record, size); // the sender was idle and has just been retired
        }
        if (added.wakeSender()) {
            sender.wake();
        }
        return added.future();
    }

    private TopicMetadata topicOf(ProducerRecord record, long startNanos) throws InterruptedException {
        String name = record.topic();
        TopicMetadata known = metadata.topic(name).orElse(null);
        boolean grewPerhaps = known != null && record.partition().orElse(0) >= known.partitionCount();
        if (known != null && !grewPerhaps) {
            metadata.refreshIfStale(name, startNanos);
            return known;
        }
        Duration left = Duration.ofNanos(blockNanosLeft(startNanos));
        try {
            return grewPerhaps
                    ? metadata.refresh(name).get(left.toNanos(), TimeUnit.NANOSECONDS)
                    : metadata.lookUp(name, left).get();
        } catch (TimeoutException late) {
            throw SendOutcome.NOT_APPENDED.error(
                    ErrorCode.TIMEOUT,
                    "no broker reported within blockTimeout, "
                            + settings.blockTimeout().toMillis() + " ms, whether there is a partition "
                            + record.partition().orElse(0));
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof LogException failure) {
                throw failure;
            }
            throw new IllegalStateException("the lookup of topic " + name + " failed", failed.getCause());
        }
    }

    private void acquireBuffer(int size, ProducerRecord record, long startNanos) throws InterruptedException {
        if (size > budget.bytesMax()) {
            throw SendOutcome.NOT_APPENDED.error(
                    ErrorCode.RECORD_TOO_LARGE,
                    "a record of about " + size + " bytes is larger than the whole buffer, bufferBytes "
                            + budget.bytesMax());
        }
        if (budget.tryAcquire(size)) {
            return;
        }
        // Lingering batches hold space. A flush would also close them, and so make the batches ever smaller.
        wakeSendersIf(RecordAccumulator::stopLingering);
        boolean canWait = !loop.isCurrent(); // a blocked callback would prevent the space from being released
        if (!budget.acquire(size, canWait ? blockNanosLeft(startNanos) : 0)) {
            throw SendOutcome.NOT_APPENDED.error(
                    ErrorCode.TIMEOUT,
                    "no buffer space for a record of topic " + record.topic()
                            + (canWait
                                    ? " within blockTimeout, "
                                            + settings.blockTimeout().toMillis() + " ms: "
                                    : " now, and a callback must not wait for it: ")
                            + budget.bytesUsed() + " of bufferBytes " + budget.bytesMax()
                            + " wait for acknowledgement, brokers are slower than the application");
        }
    }

    private long blockNanosLeft(long startNanos) {
        return Math.max(0, settings.blockTimeout().toNanos() - (System.nanoTime() - startNanos));
    }

    @Override
    public void flush() {
        loop.requireOutside();
        try {
            flushed().get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the flush was interrupted");
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("unexpected failure while waiting for batches", impossible.getCause());
        }
    }

    private CompletableFuture<Void> flushed() {
        flushAccumulators();
        return CompletableFuture.allOf(
                tracker.incomplete().stream().map(ProducerBatch::completion).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Fails the records that have no result yet, and makes every partition number its next batch from 0 in the next transaction.
     *
     * @return completes when that is done
     */
    public CompletableFuture<Void> endTransaction() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        if (!loop.execute(() -> {
            senders.all().forEach(PartitionSender::endTransaction);
            ended.complete(null);
        })) {
            ended.complete(null); // closing fails the records
        }
        return ended;
    }

    /** Sends all buffered records without lingering. */
    public void flushAccumulators() {
        wakeSendersIf(RecordAccumulator::flush);
    }

    private void wakeSendersIf(Predicate<RecordAccumulator> madeReady) {
        for (PartitionSender sender : senders.all()) {
            if (madeReady.test(sender.accumulator())) {
                sender.wake();
            }
        }
    }

    @Override
    public void close() {
        close(settings.deliveryTimeout());
    }

    @Override
    public void close(Duration timeout) {
        synchronized (this) {
            if (closed) {
                return;
            }
            if (!timeout.isZero()) {
                loop.requireOutside();
            }
            closed = true;
        }
        List<PartitionSender> all = senders.close();
        all.forEach(sender -> sender.accumulator().close());
        boolean interrupted = awaitFlush(timeout);
        loop.execute(() -> all.forEach(PartitionSender::abandon));
        loop.close();
        interrupted |= awaitLoop();
        tracker.metrics().closed();
        ShutdownFlusher.ofProcess().closed(this);
        onClosed.run();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns a future that completes when the sender thread is free. It never completes if a callback blocks that
     * thread.
     */
    CompletableFuture<Void> senderIdle() {
        CompletableFuture<Void> free = new CompletableFuture<>();
        if (!loop.execute(() -> free.complete(null))) {
            free.complete(null); // the producer is being closed, which takes care of its records
        }
        return free;
    }

    /** Flushes for at most {@code nanos}, and returns the number of records that are still not stored. */
    int recordsLostAfter(long nanos) {
        flushAccumulators();
        List<ProducerBatch> last = List.copyOf(tracker.incomplete());
        awaitFlush(Duration.ofNanos(nanos));
        return last.stream().mapToInt(ProducerBatch::notStored).sum();
    }

    /** Returns whether the thread was interrupted. */
    private boolean awaitFlush(Duration timeout) {
        try {
            flushed().get(Math.max(0, timeout.toNanos()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException over) {
            LOG.warn(
                    "not all batches were acknowledged in time batchesLeft={}",
                    tracker.incomplete().size());
        } catch (InterruptedException hurry) {
            return true;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("unexpected failure while waiting for batches", impossible.getCause());
        }
        return false;
    }

    /** Closes the producers that the application left open, within a total of {@link ShutdownFlusher#WAIT_MAX}. */
    public static void closeAll(List<FlotillaProducer> producers) {
        long deadlineNanos = System.nanoTime() + ShutdownFlusher.WAIT_MAX.toNanos();
        for (FlotillaProducer producer : producers) {
            long nanos = producer.loop.isCurrent() ? 0 : deadlineNanos - System.nanoTime();
            producer.close(Duration.ofNanos(Math.max(0, nanos)));
        }
    }

    private boolean awaitLoop() {
        if (loop.isCurrent()) {
            return false; // a callback is closing its own producer, and the thread ends after it returns
        }
        try {
            if (!loop.awaitTermination(LOOP_END_TIMEOUT.toNanos())) {
                LOG.warn("sender thread is still busy, probably in a callback of the application");
            }
        } catch (InterruptedException hurry) {
            return true;
        }
        return false;
    }
}
