package io.flotilla.client.consumer;

import io.flotilla.client.ClientSettings;
import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.ConsumerSettings;
import io.flotilla.client.InterceptorException;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.WakeupException;
import io.flotilla.client.intercept.ReadInterceptors;
import io.flotilla.client.metadata.MetadataCache;
import io.flotilla.client.metadata.OffsetFetcher;
import io.flotilla.client.metrics.ConsumerMetrics;
import io.flotilla.client.parts.PartAssembler;
import io.flotilla.client.transport.BlockingCalls;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Implements {@link Consumer}. It rejects concurrent use, and decodes the {@link Fetcher}'s chunks on the application's
 * thread.
 *
 * <p>Threading: as documented in {@link Consumer}. The chunk reader is confined to the thread that is using the
 * consumer.
 */
public final class FlotillaConsumer implements Consumer {
    private static final Logger LOG = LoggerFactory.getLogger(FlotillaConsumer.class);

    private final ClientSettings client;
    private final ConsumerSettings settings;
    private final OffsetFetcher offsets;
    private final ReadInterceptors interceptors;
    private final Runnable onClosed;
    private final EventLoop loop;
    private final Fetcher fetcher;
    private final PollSignal signal;
    private final PollTimer pollTimer;
    private final PartAssembler parts;
    private final ExclusiveAccess access = new ExclusiveAccess("the consumer");
    private volatile boolean closed;
    private @Nullable OpenChunk open;
    private boolean hasRewound;

    /** A partially returned chunk. */
    private record OpenChunk(BufferedChunk chunk, ChunkReader reader) {}

    /**
     * @param group the consumer group, for metrics; empty for none
     * @param onClosed called once when the consumer is closed
     */
    public FlotillaConsumer(
            ClientSettings client,
            ConsumerSettings settings,
            Channels channels,
            MetadataCache metadata,
            OffsetFetcher offsets,
            String group,
            Runnable onClosed) {
        this.client = client;
        this.settings = settings;
        this.offsets = offsets;
        this.interceptors = new ReadInterceptors(settings.interceptors());
        this.onClosed = onClosed;
        this.loop = new EventLoop("flotilla-consumer");
        this.fetcher = new Fetcher(client, settings, channels, metadata, offsets, loop, group);
        this.signal = fetcher.signal();
        this.parts = new PartAssembler(
                settings.largeValueBytesMax(), settings.largeValueTimeout().toNanos(), this::valueSkipped);
        this.pollTimer = new PollTimer(fetcher.metrics());
    }

    private void valueSkipped(TopicPartition partition, long offset, String why) {
        LOG.warn("skipped an incomplete value partition={} offset={} cause={}", partition, offset, why);
        fetcher.metrics().valueLeftOut();
    }

    @Override
    public void assign(Collection<TopicPartition> partitions, Position start) {
        exclusively(() -> {
            parts.retain(fetcher.assign(partitions, start));
            return null;
        });
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        assign(partitions, Position.beginning());
    }

    /**
     * Like {@link #assign(Collection, Position)}, with a start position for each partition. It applies only to new
     * partitions.
     */
    public void assign(Map<TopicPartition, StartPosition> starts) {
        exclusively(() -> {
            parts.retain(fetcher.assign(starts));
            return null;
        });
    }

    @Override
    public Set<TopicPartition> assignment() {
        return exclusively(fetcher::assignment);
    }

    @Override
    public void seek(TopicPartition partition, Position position) {
        exclusively(() -> {
            if (position instanceof Position.AtRecord record) {
                seekToRecord(partition, record);
            } else {
                fetcher.seek(partition, position);
                parts.forget(partition);
            }
            return null;
        });
    }

    private void seekToRecord(TopicPartition partition, Position.AtRecord target) {
        fetcher.seek(partition, parts.withoutSkipping(partition, target, () -> {
            ReadProgress readProgress = fetcher.progressByPartition().get(partition);
            return readProgress == null ? Long.MAX_VALUE : readProgress.position();
        }));
    }

    @Override
    public List<ConsumerRecord> poll(Duration timeout) {
        return exclusively(() -> {
            pollTimer.begin();
            try {
                return read(timeout);
            } finally {
                pollTimer.end();
            }
        });
    }

    /** Like {@link #poll}, for a group consumer that measures its own poll interval. */
    public List<ConsumerRecord> read(Duration timeout) {
        return exclusively(() -> {
            List<ConsumerRecord> records = pollUntil(System.nanoTime() + timeout.toNanos());
            fetcher.metrics().returned(records.size());
            return intercepted(records);
        });
    }

    /** Returns the consumer's metrics. */
    public ConsumerMetrics metrics() {
        return fetcher.metrics();
    }

    private List<ConsumerRecord> intercepted(List<ConsumerRecord> records) {
        try {
            return interceptors.onRecords(records);
        } catch (InterceptorException failure) {
            moveBackTo(records);
            throw failure;
        }
    }

    /** Seeks back, so that the next poll returns these records again. */
    private void moveBackTo(List<ConsumerRecord> records) {
        Map<TopicPartition, ConsumerRecord> firsts = new HashMap<>();
        records.forEach(record -> firsts.putIfAbsent(record.partition(), record));
        // If large values are interleaved, the first to end need not be the first to begin.
        Map<TopicPartition, Long> starts = new HashMap<>();
        records.forEach(record -> starts.merge(record.partition(), record.startOffset(), Math::min));
        firsts.forEach((partition, first) ->
                seekToRecord(partition, new Position.AtRecord(starts.getOrDefault(partition, 0L), first.offset())));
    }

    private List<ConsumerRecord> pollUntil(long deadlineNanos) {
        while (true) {
            long seen = signal.changes();
            if (signal.takeWakeup()) {
                throw new WakeupException();
            }
            boolean endRequested = signal.takeEndPoll();
            List<ConsumerRecord> records = drain();
            parts.expire(System.nanoTime(), fetcher::isCaughtUp);
            if (endRequested || !records.isEmpty()) {
                return records;
            }
            fetcher.throwFailures();
            long left = deadlineNanos - System.nanoTime();
            if (left <= 0 || closed) {
                return records;
            }
            awaitChange(seen, left);
        }
    }

    private void awaitChange(long seen, long nanos) {
        try {
            signal.awaitChange(seen, nanos);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the consumer's thread was interrupted");
        }
    }

    /** Decodes the buffered chunks, up to the record limit of one poll. */
    private List<ConsumerRecord> drain() {
        List<ConsumerRecord> records = new ArrayList<>();
        while (records.size() < settings.pollRecordsMax()) {
            OpenChunk current = open != null ? open : openNext();
            if (current == null) {
                break;
            }
            if (!read(current, records)) {
                break;
            }
        }
        return records;
    }

    private @Nullable OpenChunk openNext() {
        BufferedChunk chunk = fetcher.takeChunk().orElse(null);
        if (chunk != null) {
            parts.follow(chunk.cursor().partition, chunk.progress().resetCount());
            open = new OpenChunk(
                    chunk,
                    new ChunkReader(
                            chunk.cursor().partition,
                            chunk.batches(),
                            chunk.startOffset(),
                            chunk.endOffset(),
                            chunk.returnFrom(),
                            settings.checkCrc(),
                            parts));
        }
        return open;
    }

    /** Returns whether to continue with the next chunk. */
    private boolean read(OpenChunk current, List<ConsumerRecord> records) {
        if (!fetcher.isCurrent(current.chunk())) {
            close(current);
            return true;
        }
        try {
            boolean done = current.reader().readInto(records, settings.pollRecordsMax());
            fetcher.advance(current.chunk(), current.reader().position());
            if (done) {
                close(current);
            }
            current.reader().rewind().ifPresent(back -> rewind(current.chunk().cursor().partition, back));
            return done;
        } catch (LogException corrupt) {
            fetcher.advance(current.chunk(), current.reader().position());
            fetcher.corrupt(
                    current.chunk(),
                    new Refused(
                            corrupt.code(),
                            current.chunk().cursor().partition + " at offset "
                                    + current.reader().position() + ": " + corrupt.getMessage(),
                            corrupt.details(),
                            corrupt));
            close(current);
            return false;
        }
    }

    private void rewind(TopicPartition partition, Position.AtRecord back) {
        LOG.atLevel(hasRewound ? Level.DEBUG : Level.WARN)
                .log(
                        "reading a large value again, since the incomplete values exceed largeValueBytesMax {}; raise it to read faster partition={} offset={}",
                        settings.largeValueBytesMax(),
                        partition,
                        back.readFrom());
        hasRewound = true;
        fetcher.seek(partition, back);
    }

    private void close(OpenChunk done) {
        open = null;
        fetcher.release(done.chunk());
    }

    @Override
    public long position(TopicPartition partition) {
        return exclusively(() -> {
            long deadlineNanos = System.nanoTime() + client.requestTimeout().toNanos();
            fetcher.wake();
            long seen = signal.changes();
            Optional<ReadProgress> progress = fetcher.progress(partition);
            while (progress.isEmpty()) {
                long left = deadlineNanos - System.nanoTime();
                if (left <= 0) {
                    throw new Refused(
                            ErrorCode.TIMEOUT,
                            "the position of " + partition + " was not found within "
                                    + client.requestTimeout().toMillis() + " ms");
                }
                awaitChange(seen, left);
                seen = signal.changes();
                progress = fetcher.progress(partition);
            }
            return positionBeforeParts(partition, progress.get());
        });
    }

    /** Returns the positions that are already resolved, without blocking. */
    public Map<TopicPartition, Long> positions() {
        return exclusively(() -> {
            Map<TopicPartition, Long> positions = new HashMap<>();
            fetcher.progressByPartition()
                    .forEach((partition, readProgress) ->
                            positions.put(partition, positionBeforeParts(partition, readProgress)));
            return positions;
        });
    }

    /** Returns a position from which no incomplete value is missed. */
    private long positionBeforeParts(TopicPartition partition, ReadProgress readProgress) {
        parts.follow(partition, readProgress.resetCount());
        return Math.min(readProgress.position(), parts.firstOffset(partition).orElse(readProgress.position()));
    }

    @Override
    public OptionalLong highWatermark(TopicPartition partition) {
        return exclusively(() -> fetcher.highWatermark(partition));
    }

    @Override
    public OptionalLong lag(TopicPartition partition) {
        return exclusively(() -> {
            Optional<ReadProgress> progress = fetcher.progress(partition);
            OptionalLong highWatermark = fetcher.highWatermark(partition);
            return progress.isPresent() && highWatermark.isPresent()
                    ? OptionalLong.of(Math.max(
                            0, highWatermark.getAsLong() - progress.get().position()))
                    : OptionalLong.empty();
        });
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        exclusively(() -> {
            fetcher.pause(partitions);
            return null;
        });
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        exclusively(() -> {
            fetcher.resume(partitions);
            return null;
        });
    }

    @Override
    public Set<TopicPartition> paused() {
        return exclusively(fetcher::paused);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return exclusively(() -> find(partitions, Position.end()));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return exclusively(() -> find(partitions, Position.beginning()));
    }

    private Map<TopicPartition, Long> find(Collection<TopicPartition> partitions, Position position) {
        Map<TopicPartition, Position> positions = new HashMap<>();
        partitions.forEach(partition -> positions.put(partition, position));
        return BlockingCalls.await(offsets.find(positions, client.requestTimeout()));
    }

    @Override
    public void wakeup() {
        signal.wakeup();
    }

    /** Makes the current poll, or else the next one, return immediately. Any thread may call it. */
    public void endPoll() {
        signal.endPoll();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        exclusively(() -> {
            closed = true;
            fetcher.close();
            loop.close();
            onClosed.run();
            return null;
        });
    }

    /** Closes the consumer from the thread that closes the client, even if another thread is using it. */
    public void abandon() {
        closed = true;
        fetcher.close();
        loop.close();
    }

    private <T extends @Nullable Object> T exclusively(Supplier<T> action) {
        return access.run(() -> {
            if (closed) {
                throw new IllegalStateException("the consumer is closed");
            }
            return action.get();
        });
    }
}
