package io.flotilla.client.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.ConsumerSettings;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.MetadataCache;
import io.flotilla.client.metadata.OffsetFetcher;
import io.flotilla.client.metadata.ResolvedOffset;
import io.flotilla.client.metadata.TopicMetadata;
import io.flotilla.client.metrics.ConsumerMetrics;
import io.flotilla.client.metrics.ConsumerState;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prefetches records: keeps each assigned partition on a read stream to its leader, and buffers the chunks. Every event
 * ends in {@link #reconcile}, which starts the lookups and streams that are missing.
 *
 * <p>Threading: thread-safe. The application's thread moves cursors and takes chunks, and the loop thread handles
 * events. Both hold this object's lock, which also guards its components. {@link #signal} wakes the application's
 * thread.
 */
final class Fetcher implements ConsumerState {
    /** A stream is closed after this many consecutive missed heartbeats. */
    private static final int HEARTBEATS_MISSED_MAX = 3;

    private final ClientSettings client;
    private final MetadataCache metadata;
    private final OffsetFetcher offsets;
    private final ConsumerMetrics metrics;
    private final PollSignal signal = new PollSignal(this);
    private final FetchLoop loop;
    private final long heartbeatsMissedNanos;

    @GuardedBy("this")
    private final Cursors cursors = new Cursors(this::newBackoff);

    @GuardedBy("this")
    private final ChunkBuffer buffer = new ChunkBuffer();

    @GuardedBy("this")
    private final FetchErrorHandler errors;

    @GuardedBy("this")
    private final BrokerStreams streams;

    @GuardedBy("this")
    private boolean closed;

    Fetcher(
            ClientSettings client,
            ConsumerSettings settings,
            Channels channels,
            MetadataCache metadata,
            OffsetFetcher offsets,
            EventLoop loop,
            String group) {
        this.client = client;
        this.metadata = metadata;
        this.offsets = offsets;
        this.loop = new FetchLoop(loop, this, this::reconcile);
        this.heartbeatsMissedNanos = settings.heartbeatInterval().toNanos() * HEARTBEATS_MISSED_MAX;
        this.metrics = client.metrics().consumer(group, this);
        this.errors = new FetchErrorHandler(
                settings.outOfRange(), client.topicGrace(), System::nanoTime, new ErrorListener());
        this.streams = new BrokerStreams(channels, settings, this.loop, errors, metrics, this::arrived);
        this.loop.reconcileEvery(settings.heartbeatInterval().toNanos());
    }

    private RetrySchedule newBackoff() {
        return RetrySchedule.of(client);
    }

    ConsumerMetrics metrics() {
        return metrics;
    }

    PollSignal signal() {
        return signal;
    }

    synchronized void close() {
        closed = true;
        metrics.closed();
        cursors.clear();
        buffer.clear();
        streams.close();
        signal.close();
    }

    // ---- assign, seek, pause and resume

    Set<TopicPartition> assign(Collection<TopicPartition> partitions, Position start) {
        Map<TopicPartition, StartPosition> starts = new HashMap<>();
        partitions.forEach(partition -> starts.put(partition, StartPosition.at(start)));
        return assign(starts);
    }

    /**
     * Replaces the assignment. The start positions apply only to new partitions. Returns the partitions that keep their
     * position.
     */
    synchronized Set<TopicPartition> assign(Map<TopicPartition, StartPosition> starts) {
        Set<TopicPartition> goingOn = cursors.assign(starts, System.nanoTime());
        buffer.dropStale();
        wake();
        return goingOn;
    }

    synchronized void seek(TopicPartition partition, Position position) {
        cursors.get(partition).seek(position);
        buffer.dropStale();
        wake();
    }

    /** The chunks of a paused partition are dropped, so that they do not hold credit that others could use. */
    synchronized void pause(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> cursors.get(partition).pause());
        buffer.dropStale();
    }

    synchronized void resume(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> cursors.get(partition).resume());
        wake();
    }

    /** Schedules a reconciliation. */
    void wake() {
        loop.reconcileSoon();
    }

    // ---- positions and lag

    synchronized Set<TopicPartition> assignment() {
        return cursors.partitions();
    }

    synchronized Set<TopicPartition> paused() {
        return cursors.paused();
    }

    /** Returns the partition's progress; empty while its start position is being resolved. */
    synchronized Optional<ReadProgress> progress(TopicPartition partition) {
        return cursors.get(partition).progressOrThrow();
    }

    /** Returns the progress of every partition whose start position is resolved. */
    synchronized Map<TopicPartition, ReadProgress> progressByPartition() {
        return cursors.progress();
    }

    synchronized OptionalLong highWatermark(TopicPartition partition) {
        return cursors.get(partition).highWatermark();
    }

    /** Returns whether the position has reached a high watermark that the leader reported recently. */
    synchronized boolean isCaughtUp(TopicPartition partition) {
        return cursors.find(partition)
                .filter(cursor -> cursor.isCaughtUp(System.nanoTime(), heartbeatsMissedNanos))
                .isPresent();
    }

    @Override
    public synchronized long lagRecords() {
        return cursors.lagRecords();
    }

    @Override
    public synchronized long lagRecordsMax() {
        return cursors.lagRecordsMax();
    }

    // ---- taking chunks, on the application's thread

    /** Removes the next chunk, if there is one. The caller must release it. */
    synchronized Optional<BufferedChunk> takeChunk() {
        return buffer.take();
    }

    synchronized boolean isCurrent(BufferedChunk chunk) {
        return chunk.isCurrent();
    }

    /** Advances the position within a chunk, unless a seek or pause has made the chunk stale. */
    synchronized void advance(BufferedChunk chunk, long position) {
        if (chunk.isCurrent()) {
            chunk.cursor().returnedUpTo(position);
        }
    }

    /** Returns the credit of a chunk that was read or dropped. */
    synchronized void release(BufferedChunk chunk) {
        buffer.release(chunk);
        long now = System.nanoTime();
        if (chunk.cursor().needsStream(now) || chunk.cursor().needsPosition(now)) {
            wake(); // it was the last chunk before a pending reset
        }
    }

    /** Fails a partition whose chunk is unreadable. */
    synchronized void corrupt(BufferedChunk chunk, LogException failure) {
        if (chunk.isCurrent()) {
            chunk.cursor().failAtPosition(failure);
            buffer.dropStale();
        }
    }

    /** @throws LogException the error of a partition that failed and has nothing left to return */
    synchronized void throwFailures() {
        cursors.throwFailures();
    }

    // ---- reconciliation, on the loop

    private synchronized void reconcile() {
        if (closed) {
            return;
        }
        long now = System.nanoTime();
        streams.closeSilent(
                now,
                Math.max(heartbeatsMissedNanos, client.leaderCheckInterval().toNanos()));
        List<Cursor> unplaced = cursors.needingPosition(now);
        if (!unplaced.isEmpty()) {
            lookUp(new PositionLookup(unplaced));
        }
        cursors.needingStream(now).forEach(cursor -> attach(cursor, now));
        streams.closeIdle();
    }

    @GuardedBy("this")
    private void lookUp(PositionLookup lookup) {
        loop.after(
                offsets.locate(lookup.positions(), client.requestTimeout()),
                (found, thrown) -> lookedUp(lookup, found, thrown));
    }

    private synchronized void lookedUp(
            PositionLookup lookup, @Nullable Map<TopicPartition, ResolvedOffset> found, @Nullable Throwable thrown) {
        if (found != null) {
            lookup.completed(found, errors);
            signal.changed();
        } else if (thrown != null) {
            lookup.failed(thrown, errors).forEach(this::lookUp);
        }
        reconcile();
    }

    @GuardedBy("this")
    private void attach(Cursor cursor, long now) {
        TopicMetadata topic = metadata.topic(cursor.partition.topic()).orElse(null);
        BrokerAddress leader = topic == null
                ? null
                : topic.leaderOf(cursor.partition.partition()).orElse(null);
        if (topic == null || leader == null) {
            findLeader(cursor);
        } else if (!cursor.topicId().isEmpty() && !cursor.topicId().equals(topic.topicId())) {
            errors.topicRecreated(cursor, topic.topicId());
        } else if (!streams.attach(cursor, topic.topicId(), leader, now)) {
            errors.retryLater(cursor, false);
        }
    }

    @GuardedBy("this")
    private void findLeader(Cursor cursor) {
        long epoch = cursor.epoch();
        errors.retryLater(cursor, false);
        loop.after(
                metadata.refresh(cursor.partition.topic()),
                (topic, thrown) -> onLeaderLookup(cursor, epoch, topic, thrown));
    }

    private synchronized void onLeaderLookup(
            Cursor cursor, long epoch, @Nullable TopicMetadata topic, @Nullable Throwable thrown) {
        if (thrown instanceof LogException refused
                && (refused.code() == ErrorCode.INVALID_REQUEST || Failure.isAuthError(refused.code()))) {
            if (cursor.epoch() == epoch) { // for example, no address leads to a broker
                errors.fail(cursor, refused);
            }
            return;
        }
        Optional<LogException> notFound =
                thrown instanceof LogException failure && failure.code() == ErrorCode.UNKNOWN_TOPIC
                        ? Optional.of(failure)
                        : Optional.ofNullable(topic).flatMap(known -> known.errorFor(cursor.partition.partition()));
        if (notFound.isPresent()) {
            if (cursor.epoch() == epoch) {
                errors.notFound(cursor, notFound.get());
            }
        } else if (thrown == null && metadata.leader(cursor.partition).isPresent()) {
            cursor.retryState.retryNow(System.nanoTime());
            reconcile();
        }
    }

    private synchronized void arrived(BufferedChunk chunk) {
        buffer.add(chunk);
        signal.changed();
    }

    /** Called under the lock, like everything that changes cursors. */
    private final class ErrorListener implements FetchErrorHandler.Listener {
        @Override
        public void leaderFailed(TopicPartition partition, BrokerAddress broker, Failure failure) {
            metadata.leaderFailed(partition, broker, failure);
        }

        @Override
        public void retryIn(long nanos) {
            loop.reconcileIn(nanos);
        }

        @Override
        public void cursorFailed() {
            signal.changed();
        }
    }
}
