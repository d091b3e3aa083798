package io.flotilla.client.consumer;

import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.protocol.error.LogException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The assigned partitions, each with its {@link Cursor}.
 *
 * <p>Pure; confined to the {@link Fetcher}'s lock. Times are {@link System#nanoTime} values.
 */
final class Cursors {
    private final Supplier<RetrySchedule> backoffs;
    private final Map<TopicPartition, Cursor> byPartition = new HashMap<>();

    /** @param backoffs creates the backoff of each cursor */
    Cursors(Supplier<RetrySchedule> backoffs) {
        this.backoffs = backoffs;
    }

    /**
     * Replaces the assignment. The start positions apply only to new partitions. Returns the partitions that keep their
     * position.
     */
    Set<TopicPartition> assign(Map<TopicPartition, StartPosition> starts, long nowNanos) {
        for (Cursor cursor : List.copyOf(byPartition.values())) {
            StartPosition startPosition = starts.get(cursor.partition);
            if (startPosition == null || !startPosition.topicId().equals(cursor.assignedTopicId)) {
                cursor.abandon();
                byPartition.remove(cursor.partition);
            }
        }
        Set<TopicPartition> goingOn = partitions();
        starts.forEach((partition, startPosition) -> byPartition.computeIfAbsent(
                partition, fresh -> new Cursor(fresh, startPosition, backoffs.get(), nowNanos)));
        return goingOn;
    }

    void clear() {
        byPartition.clear();
    }

    /**
     * @throws IllegalArgumentException if the partition is not assigned
     */
    Cursor get(TopicPartition partition) {
        return find(partition)
                .orElseThrow(() -> new IllegalArgumentException(
                        "partition " + partition + " is not assigned: " + byPartition.keySet()));
    }

    Optional<Cursor> find(TopicPartition partition) {
        return Optional.ofNullable(byPartition.get(partition));
    }

    Set<TopicPartition> partitions() {
        return Set.copyOf(byPartition.keySet());
    }

    Set<TopicPartition> paused() {
        Set<TopicPartition> paused = new HashSet<>();
        byPartition.values().stream().filter(Cursor::isPaused).forEach(cursor -> paused.add(cursor.partition));
        return paused;
    }

    /** Returns the progress of every partition whose start position is resolved. */
    Map<TopicPartition, ReadProgress> progress() {
        Map<TopicPartition, ReadProgress> started = new HashMap<>();
        byPartition.forEach((partition, cursor) ->
                cursor.progress().ifPresent(readProgress -> started.put(partition, readProgress)));
        return started;
    }

    long lagRecords() {
        return byPartition.values().stream().mapToLong(Cursor::lag).sum();
    }

    long lagRecordsMax() {
        return byPartition.values().stream().mapToLong(Cursor::lag).max().orElse(0);
    }

    /** Returns the cursors whose offset lookup should start now. */
    List<Cursor> needingPosition(long nowNanos) {
        return byPartition.values().stream()
                .filter(cursor -> cursor.needsPosition(nowNanos))
                .toList();
    }

    /** Returns the cursors that should be attached to a stream now. */
    List<Cursor> needingStream(long nowNanos) {
        return byPartition.values().stream()
                .filter(cursor -> cursor.needsStream(nowNanos))
                .toList();
    }

    /** @throws LogException the error of a partition that failed and has nothing left to return */
    void throwFailures() {
        for (Cursor cursor : byPartition.values()) {
            Optional<LogException> failure = cursor.failureToThrow();
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }
}
