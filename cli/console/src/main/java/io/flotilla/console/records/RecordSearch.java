package io.flotilla.console.records;

import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One request of a search. It reads a window of each partition, and repeats that with larger windows while its budget lasts.
 * Every offset is either read or still in an unread range, so the requests of a search together miss no record and repeat none.
 */
final class RecordSearch {
    static final int HITS_MAX = 100;

    private static final Duration POLL_WAIT = Duration.ofMillis(50);

    /** A window grows if its step has used less than this share of the budget. */
    private static final double SMALL_SHARE = 0.1;

    /** No step begins after this share of the budget, so that the last one is likely to finish. */
    private static final double LAST_STEP_SHARE = 0.5;

    /**
     * What to search.
     *
     * @param backward whether the newest records come first
     * @param firstPartition is searched to its end before the others
     */
    record Query(
            String topic,
            boolean backward,
            Predicate<ConsumerRecord> filter,
            OptionalInt firstPartition,
            Function<ConsumerRecord, RecordRow> rowOf) {}

    /** @param problem why the request has ended early */
    record Result(List<RecordRow> hits, List<UnreadRange> unread, Optional<String> problem) {}

    private final Consumer consumer;
    private final Query query;
    private final SearchBudget budget;
    private final Comparator<RecordRow> order;
    private final SortedMap<Integer, UnreadRange> unread = new TreeMap<>();
    private final List<RecordRow> hits = new ArrayList<>();

    /** The windows of the current step that have hits, and the number of those hits. */
    private final Set<Window> withHits = new LinkedHashSet<>();

    private int stepHitCount;
    private Optional<String> problem = Optional.empty();

    /** @param consumer the caller closes it */
    RecordSearch(Consumer consumer, Query query, SearchBudget budget) {
        Comparator<RecordRow> oldestFirst =
                Comparator.comparingLong(RecordRow::timestamp).thenComparingInt(RecordRow::partition);
        this.consumer = consumer;
        this.query = query;
        this.budget = budget;
        this.order = query.backward() ? oldestFirst.reversed() : oldestFirst;
    }

    Result run(List<UnreadRange> ranges) {
        ranges.forEach(this::remember);
        while (!unread.isEmpty() && hits.size() < HITS_MAX && problem.isEmpty() && budget.used() < LAST_STEP_SHARE) {
            step();
        }
        hits.sort(order); // it is stable, so records with one timestamp stay in the order of their offsets
        return new Result(hits, List.copyOf(unread.values()), problem);
    }

    private void remember(UnreadRange range) {
        if (range.size() == 0) {
            unread.remove(range.partition());
        } else {
            unread.put(range.partition(), range);
        }
    }

    private void step() {
        UnreadRange first = unread.get(query.firstPartition().orElse(-1));
        Map<TopicPartition, Window> windows = new LinkedHashMap<>();
        (first == null ? unread.values() : List.of(first))
                .forEach(range -> windows.put(
                        new TopicPartition(query.topic(), range.partition()), new Window(range, query.backward())));
        withHits.clear();
        stepHitCount = 0;
        read(windows);
        for (Window window : windows.values()) {
            hits.addAll(window.hits());
            remember(window.remainder());
        }
    }

    private void read(Map<TopicPartition, Window> windows) {
        double usedBefore = budget.used();
        Map<TopicPartition, Window> open = new HashMap<>(windows);
        Map<TopicPartition, Long> positions = new HashMap<>();
        consumer.assign(windows.keySet());
        windows.forEach((partition, window) -> consumer.seek(partition, Position.offset(window.from())));
        consumer.resume(windows.keySet());
        try {
            while (!open.isEmpty() && budget.used() < 1 && examine(consumer.poll(POLL_WAIT), open)) {
                // Only now, because a position counts the records that were not examined too.
                open.keySet().forEach(partition -> positions.put(partition, consumer.position(partition)));
                finish(open, positions, budget.used() - usedBefore < SMALL_SHARE);
            }
        } catch (LogException failure) {
            if (ExitCode.of(failure) == ExitCode.NOT_AUTHORIZED) {
                throw failure;
            }
            problem = Optional.of(String.valueOf(failure.getMessage()));
        } catch (RecordFilter.TooSlow slow) {
            problem = Optional.of(String.valueOf(slow.getMessage()));
        }
        open.forEach((partition, window) -> window.abandonAt(positions.getOrDefault(partition, 0L)));
    }

    /** Returns false if it has given up, because the records take far longer than the budget. */
    private boolean examine(List<ConsumerRecord> records, Map<TopicPartition, Window> open) {
        for (ConsumerRecord record : records) {
            if (budget.isLongOverdue()) {
                return false;
            }
            budget.count(record);
            Window window = open.get(record.partition());
            if (window != null
                    && window.contains(record.startOffset())
                    && query.filter().test(record)) {
                add(query.rowOf().apply(record), window);
            }
        }
        return true;
    }

    private void add(RecordRow hit, Window window) {
        window.add(hit);
        withHits.add(window);
        if (hits.size() + stepHitCount < HITS_MAX) {
            stepHitCount++;
            return;
        }
        Window last = Collections.max(withHits, Comparator.comparing(Window::lastHit, order));
        last.dropLastHit();
        if (last.hits().isEmpty()) {
            withHits.remove(last);
        }
    }

    private void finish(Map<TopicPartition, Window> open, Map<TopicPartition, Long> positions, boolean early) {
        List<TopicPartition> finished = open.entrySet().stream()
                .filter(window -> positions.getOrDefault(window.getKey(), 0L)
                        >= window.getValue().to())
                .map(Map.Entry::getKey)
                .toList();
        for (TopicPartition partition : finished) {
            Window window = Objects.requireNonNull(open.remove(partition));
            if (early) {
                window.finishEarly();
            }
        }
        consumer.pause(finished);
    }
}
