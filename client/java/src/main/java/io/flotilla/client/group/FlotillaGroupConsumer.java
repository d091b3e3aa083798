package io.flotilla.client.group;

import io.flotilla.client.ClientSettings;
import io.flotilla.client.CommittedOffset;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.GroupConsumer;
import io.flotilla.client.GroupSettings;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.consumer.ExclusiveAccess;
import io.flotilla.client.consumer.FlotillaConsumer;
import io.flotilla.client.consumer.PollTimer;
import io.flotilla.client.consumer.StartPosition;
import io.flotilla.client.intercept.ReadInterceptors;
import io.flotilla.client.transport.BlockingCalls;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.protocol.time.LeaseClock;
import io.flotilla.protocol.v1.CommitOffsetsRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link GroupConsumer}. Each poll carries out any rebalance by applying the coordinator's newest
 * assignment, and then reads through a {@link FlotillaConsumer}.
 *
 * <p>Threading: as documented in {@link GroupConsumer}. The non-final fields are confined to the thread that is using
 * the consumer.
 */
public final class FlotillaGroupConsumer implements GroupConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(FlotillaGroupConsumer.class);

    private final ClientSettings client;
    private final GroupSettings settings;
    private final FlotillaConsumer reader;
    private final Membership membership;
    private final GroupProgress progress;
    private final StartingPartitions starting;
    private final EventLoop loop;
    private final Runnable onClosed;
    private final PollTimer pollTimer;
    private final ExclusiveAccess access = new ExclusiveAccess("the consumer");

    /** The partitions that are being read. */
    private final Map<TopicPartition, Assignment.Ownership> held = new HashMap<>();

    /** The partitions whose last transaction has an unknown outcome, with the offsets that it would have committed. */
    private final Map<TopicPartition, Long> inDoubt = new HashMap<>();

    private int session;
    private Assignment applied = Assignment.NONE;
    private boolean closed;

    /**
     * @param reader the underlying consumer, which this object then owns
     * @param onClosed called once when the consumer is closed
     */
    public FlotillaGroupConsumer(
            ClientSettings client,
            GroupSettings settings,
            FlotillaConsumer reader,
            Channels channels,
            CoordinatorLocator coordinatorLocator,
            CoordinatorCalls calls,
            EventLoop loop,
            Runnable onClosed) {
        this.client = client;
        this.settings = settings;
        this.reader = reader;
        this.loop = loop;
        this.onClosed = onClosed;
        this.pollTimer = new PollTimer(reader.metrics());
        CommittedOffsetFetcher offsets = new CommittedOffsetFetcher(settings.group(), calls, client.requestTimeout());
        this.progress = new GroupProgress(
                new OffsetCommitter(
                        settings.group(),
                        calls,
                        client.requestTimeout(),
                        reader.metrics(),
                        new ReadInterceptors(settings.reading().interceptors())),
                settings.autoCommitInterval());
        this.starting = new StartingPartitions(offsets, reader::endPoll);
        this.membership = new Membership(
                client, settings, channels, coordinatorLocator, loop, reader::endPoll, LeaseClock.system());
        membership.start();
    }

    @Override
    public void subscribe(Collection<String> topics) {
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("no topic is named; close the consumer to read none");
        }
        exclusively(() -> {
            membership.subscribe(topics, Optional.empty());
            return null;
        });
    }

    @Override
    public void subscribePattern(String topicPattern) {
        if (topicPattern.isEmpty()) {
            throw new IllegalArgumentException("an empty pattern matches no topic; close the consumer to read none");
        }
        exclusively(() -> {
            membership.subscribe(List.of(), Optional.of(topicPattern));
            return null;
        });
    }

    @Override
    public Set<TopicPartition> assignment() {
        return exclusively(() -> Set.copyOf(held.keySet()));
    }

    @Override
    public List<ConsumerRecord> poll(Duration timeout) {
        return exclusively(() -> {
            pollTimer.begin();
            try {
                return pollUntil(System.nanoTime() + timeout.toNanos());
            } finally {
                pollTimer.end();
            }
        });
    }

    private List<ConsumerRecord> pollUntil(long deadlineNanos) {
        progress.processed(reader.positions());
        while (true) {
            reconcile(membership.polled());
            startPartitions();
            resolveDoubts();
            progress.commitIfDue(committer());
            long left = Math.max(0, deadlineNanos - System.nanoTime());
            List<ConsumerRecord> records = reader.read(Duration.ofNanos(Math.min(left, pauseNanosMax())));
            if (membership.snapshot().session() != session) {
                continue; // the session ended during the read, so these records now belong to another member
            }
            if (!records.isEmpty() || System.nanoTime() - deadlineNanos >= 0) {
                return records;
            }
            progress.processed(reader.positions());
        }
    }

    /** A long poll wakes up periodically, to count as polling and to make automatic commits. */
    private long pauseNanosMax() {
        return Math.min(
                settings.pollIntervalMax().toNanos() / 2,
                progress.nanosUntilDue().orElse(Long.MAX_VALUE));
    }

    private OffsetCommitter.Committer committer() {
        Membership.Snapshot state = membership.snapshot();
        return new OffsetCommitter.Committer(
                state.memberId(), applied.memberEpoch(), Map.copyOf(held), state.commitPartitionsMax());
    }

    // ---- applying assignments

    private void reconcile(Membership.Snapshot state) {
        if (state.session() != session) {
            session = state.session();
            applied = Assignment.NONE;
            starting.clear();
            lose(Set.copyOf(held.keySet()));
        }
        Assignment next = state.assignment();
        if (next.equals(applied)) {
            return;
        }
        if (!next.partitions().equals(applied.partitions())) {
            reader.metrics().rebalanced();
        }
        applied = next;
        starting.retain(next);
        Set<TopicPartition> taken = next.removedFrom(held);
        Set<TopicPartition> revoked = new HashSet<>(taken);
        revoked.retainAll(next.revoked());
        taken.removeAll(revoked);
        try {
            revoke(revoked, next.revokeByNanos());
            lose(taken);
        } finally {
            // Even if the listener throws: other members wait for these partitions, and the assignment is not sent
            // again.
            forget(revoked);
            forget(taken);
            membership.acknowledge(state.session(), next.version());
            next.addedTo(held).forEach(partition -> starting.add(partition, next.partitions()));
        }
    }

    /**
     * Waits for the commits in flight, including the listener's, because they are rejected once the partitions are
     * released.
     */
    private void revoke(Set<TopicPartition> partitions, long byNanos) {
        if (partitions.isEmpty()) {
            return;
        }
        if (progress.isAutoCommit()) {
            awaitLastCommit(progress.commitProcessed(committer(), partitions), byNanos);
        }
        try {
            settings.listener().onRevoked(Set.copyOf(partitions));
        } finally {
            awaitLastCommit(progress.allCompleted(), byNanos);
        }
    }

    private void lose(Set<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            LOG.info("lost partitions group={} partitions={}", settings.group(), partitions);
            forget(partitions);
            settings.listener().onLost(Set.copyOf(partitions));
        }
    }

    private void forget(Set<TopicPartition> partitions) {
        inDoubt.keySet().removeAll(partitions);
        if (held.keySet().removeAll(partitions)) {
            progress.forget(partitions);
            reader.assign(heldPositions());
        }
    }

    /** Starts reading the partitions whose committed offsets have arrived. */
    private void startPartitions() {
        Map<TopicPartition, StartingPartitions.Start> found = starting.take();
        if (found.isEmpty()) {
            return;
        }
        Map<TopicPartition, StartPosition> starts = heldPositions();
        found.forEach((partition, start) -> {
            held.put(partition, start.ownership());
            Position position = start.committed()
                    .map(committed -> Position.offset(committed.offset()))
                    .orElse(settings.start());
            starts.put(partition, new StartPosition(position, start.ownership().topicId()));
            start.committed().ifPresent(at -> progress.startAt(partition, at.offset()));
        });
        reader.assign(starts);
        settings.listener().onAssigned(Set.copyOf(found.keySet()));
    }

    /** Returns the assignment that keeps the current partitions at their positions. */
    private Map<TopicPartition, StartPosition> heldPositions() {
        Map<TopicPartition, StartPosition> starts = new HashMap<>();
        held.forEach((partition, ownership) ->
                starts.put(partition, new StartPosition(settings.start(), ownership.topicId())));
        return starts;
    }

    // ---- commits

    @Override
    public void commit() {
        BlockingCalls.await(commitAsync());
    }

    @Override
    public CompletableFuture<Void> commitAsync() {
        return exclusively(() -> progress.commitPositions(committer(), reader.positions()));
    }

    @Override
    public void commit(Map<TopicPartition, CommittedOffset> offsets) {
        BlockingCalls.await(commitAsync(offsets));
    }

    @Override
    public CompletableFuture<Void> commitAsync(Map<TopicPartition, CommittedOffset> offsets) {
        return exclusively(() -> {
            for (TopicPartition partition : offsets.keySet()) {
                if (!held.containsKey(partition)) {
                    throw new IllegalArgumentException("partition " + partition + " is not assigned: " + held.keySet());
                }
            }
            return progress.commitOffsets(committer(), offsets);
        });
    }

    @Override
    public Map<TopicPartition, CommittedOffset> committed(Collection<TopicPartition> partitions) {
        return exclusively(() -> BlockingCalls.await(starting.offsets().of(partitions)));
    }

    // ---- transactions

    /** The records of a poll, and the commits that go with them into a transaction. */
    public record Polled(
            List<ConsumerRecord> records, List<CommitOffsetsRequest> commits, Map<TopicPartition, Long> positions) {}

    /** Like {@link #poll}, for a caller that commits the offsets in a transaction, and calls {@link #rewind} unless that succeeds. */
    public Polled pollForTransaction(Duration timeout) {
        exclusively(() -> {
            progress.stopAutoCommit();
            return null;
        });
        List<ConsumerRecord> records = poll(timeout);
        return exclusively(() -> {
            Map<TopicPartition, Long> positions = reader.positions();
            positions
                    .keySet()
                    .retainAll(records.stream().map(ConsumerRecord::partition).collect(Collectors.toSet()));
            Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
            positions.forEach((partition, position) -> offsets.put(partition, CommittedOffset.of(position)));
            return new Polled(records, CommitRequests.of(settings.group(), committer(), 0, offsets), positions);
        });
    }

    /** Makes the next poll return the same records again, unless their transaction may have committed and it turns out that it has. */
    public void rewind(Polled polled, boolean mayHaveCommitted) {
        Map<TopicPartition, Long> readFrom = new HashMap<>(polled.positions());
        Map<TopicPartition, Long> returnFrom = new HashMap<>();
        for (ConsumerRecord record : polled.records()) {
            readFrom.merge(record.partition(), record.startOffset(), Math::min);
            returnFrom.putIfAbsent(record.partition(), record.offset());
        }
        exclusively(() -> {
            returnFrom.keySet().retainAll(held.keySet());
            returnFrom.forEach((partition, first) ->
                    reader.seek(partition, new Position.AtRecord(readFrom.getOrDefault(partition, first), first)));
            if (mayHaveCommitted) {
                inDoubt.putAll(polled.positions());
                inDoubt.keySet().retainAll(held.keySet());
            }
            return null;
        });
    }

    private void resolveDoubts() {
        if (inDoubt.isEmpty()) {
            return;
        }
        Map<TopicPartition, Assignment.Ownership> partitions = new HashMap<>(held);
        partitions.keySet().retainAll(inDoubt.keySet());
        BlockingCalls.await(starting.offsets().of(partitions)).forEach((partition, committed) -> {
            if (inDoubt.getOrDefault(partition, -1L) == committed.offset()) {
                reader.seek(partition, Position.offset(committed.offset()));
            }
        });
        inDoubt.clear();
    }

    // ---- reading

    @Override
    public void seek(TopicPartition partition, Position position) {
        exclusively(() -> {
            reader.seek(partition, position);
            inDoubt.remove(partition);
            progress.moved(partition);
            return null;
        });
    }

    @Override
    public long position(TopicPartition partition) {
        return exclusively(() -> reader.position(partition));
    }

    @Override
    public OptionalLong highWatermark(TopicPartition partition) {
        return exclusively(() -> reader.highWatermark(partition));
    }

    @Override
    public OptionalLong lag(TopicPartition partition) {
        return exclusively(() -> reader.lag(partition));
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        exclusively(() -> {
            reader.pause(partitions);
            return null;
        });
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        exclusively(() -> {
            reader.resume(partitions);
            return null;
        });
    }

    @Override
    public Set<TopicPartition> paused() {
        return exclusively(reader::paused);
    }

    @Override
    public void wakeup() {
        reader.wakeup();
    }

    // ---- closing

    @Override
    public void close() {
        access.run(() -> {
            if (!closed) {
                loop.requireOutside();
                leave(System.nanoTime() + client.requestTimeout().toNanos());
            }
            return null;
        });
    }

    private void leave(long deadlineNanos) {
        try {
            revoke(held.keySet(), deadlineNanos);
        } finally {
            closed = true;
            await(membership.leave(), deadlineNanos - System.nanoTime(), "could not leave the group in time");
            membership.abandon();
            reader.close();
            onClosed.run();
        }
    }

    /**
     * Closes the consumer from the thread that closes the client, even if another thread is using it. The coordinator
     * removes the member after the session timeout.
     */
    public void abandon() {
        membership.abandon();
        reader.abandon();
    }

    private void awaitLastCommit(CompletableFuture<Void> commit, long byNanos) {
        long nanos = Math.min(client.requestTimeout().toNanos(), byNanos - System.nanoTime());
        await(commit, nanos, "records will be processed again, since their offsets could not be committed");
    }

    private void await(CompletableFuture<Void> future, long nanos, String warning) {
        try {
            future.get(Math.max(0, nanos), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            LOG.warn("{} group={} cause=interrupted", warning, settings.group());
        } catch (ExecutionException failed) {
            LOG.warn("{} group={}", warning, settings.group(), failed.getCause());
        } catch (TimeoutException late) {
            LOG.warn("{} group={} cause=timeout", warning, settings.group());
        }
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
