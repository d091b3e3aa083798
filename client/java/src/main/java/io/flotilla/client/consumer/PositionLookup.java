package io.flotilla.client.consumer;

import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.ResolvedOffset;
import io.flotilla.protocol.error.LogException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One lookup of the start offsets of some partitions. Its result applies only to the cursors that have not moved in the
 * meantime.
 *
 * <p>Pure; confined to the {@link Fetcher}'s lock.
 */
final class PositionLookup {
    private final Map<TopicPartition, Position> positions = new HashMap<>();

    /** The waiting cursors, with their epochs at the start of the lookup. */
    private final Map<Cursor, Long> epochs = new HashMap<>();

    PositionLookup(Collection<Cursor> cursors) {
        for (Cursor cursor : cursors) {
            cursor.beginLookup().ifPresent(wanted -> {
                positions.put(cursor.partition, wanted);
                epochs.put(cursor, cursor.epoch());
            });
        }
    }

    /** Returns the positions to resolve. */
    Map<TopicPartition, Position> positions() {
        return positions;
    }

    /**
     * @param offsets the offsets of all positions
     * @param errors handles the cursors whose topic was recreated
     */
    void completed(Map<TopicPartition, ResolvedOffset> offsets, FetchErrorHandler errors) {
        for (Cursor cursor : waiting()) {
            ResolvedOffset found = offsets.get(cursor.partition);
            if (found == null) {
                continue;
            }
            if (cursor.assignedTopicId.isEmpty() || cursor.assignedTopicId.equals(found.topicId())) {
                cursor.lookedUp(found);
            } else {
                cursor.lookupFailed();
                errors.topicRecreated(cursor, found.topicId());
            }
        }
    }

    /** Returns the lookups to run instead; none if each cursor has failed or will retry later. */
    List<PositionLookup> failed(Throwable thrown, FetchErrorHandler errors) {
        List<Cursor> waiting = waiting();
        if (!(thrown instanceof LogException failure) || failure.code().retriable()) {
            waiting.forEach(cursor -> {
                cursor.lookupFailed();
                errors.retryLater(cursor, false);
            });
            return List.of();
        }
        if (waiting.size() > 1) {
            // One of the partitions caused the error, so look each up separately.
            return waiting.stream()
                    .map(cursor -> new PositionLookup(List.of(cursor)))
                    .toList();
        }
        waiting.forEach(cursor -> {
            cursor.lookupFailed();
            errors.fail(cursor, failure);
        });
        return List.of();
    }

    private List<Cursor> waiting() {
        return epochs.entrySet().stream()
                .filter(entry -> entry.getKey().epoch() == entry.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
