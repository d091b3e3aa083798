package io.flotilla.console.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.console.decode.Decoders;
import io.flotilla.console.decode.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecordSearchTest {
    private static final int OFFSETS = 1_500;

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    /** The logs have gaps and timestamps out of order, and the time of a request ends at any point. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldFindEveryHitOnceAcrossItsRequests(int seed) {
        Random random = new Random(seed);
        Map<TopicPartition, List<ConsumerRecord>> logs = new TreeMap<>();
        IntStream.range(0, 1 + random.nextInt(6))
                .mapToObj(number -> new TopicPartition("t", number))
                .forEach(partition -> logs.put(
                        partition,
                        IntStream.range(0, OFFSETS)
                                .filter(offset -> random.nextInt(5) > 0)
                                .mapToObj(offset -> new ConsumerRecord(
                                        partition,
                                        offset,
                                        offset + random.nextInt(50),
                                        null,
                                        new byte[] {(byte) random.nextInt(100)},
                                        List.of()))
                                .toList()));
        int share = List.of(1, 20, 100).get(seed % 3);
        Predicate<ConsumerRecord> filter = record -> Objects.requireNonNull(record.value())[0] < share;
        var query = new RecordSearch.Query(
                "t",
                seed % 2 == 0,
                filter,
                seed % 5 == 0 ? OptionalInt.of(0) : OptionalInt.empty(),
                record -> RecordRow.of(record, Decoders.WITHOUT_SCHEMAS, Format.AUTO));
        AtomicLong nanos = new AtomicLong();
        int pollMillisMax = 1 + random.nextInt(600);
        List<UnreadRange> unread = logs.keySet().stream()
                .map(partition -> new UnreadRange(partition.partition(), 7, OFFSETS - 7, 100))
                .toList();
        List<String> found = new ArrayList<>();

        for (int request = 0; !unread.isEmpty(); request++) {
            assertThat(request).as("requests").isLessThan(10_000);
            var consumer = new ScriptedConsumer(
                    logs, random, () -> nanos.addAndGet(1_000_000L * random.nextInt(pollMillisMax)));
            RecordSearch.Result result = new RecordSearch(consumer, query, new SearchBudget(nanos::get)).run(unread);
            assertThat(result.hits().size()).isLessThanOrEqualTo(RecordSearch.HITS_MAX);
            result.hits().forEach(hit -> found.add(hit.partition() + "@" + hit.offset()));
            unread = result.unread();
        }

        assertThat(found.stream().sorted().toList())
                .isEqualTo(logs.values().stream()
                        .flatMap(List::stream)
                        .filter(filter.and(record -> record.offset() >= 7 && record.offset() < OFFSETS - 7))
                        .map(record -> record.partition().partition() + "@" + record.offset())
                        .sorted()
                        .toList());
    }

    @Test
    void shouldStopAtItsBytesInTenTimesAsMany() {
        TopicPartition partition = new TopicPartition("t", 0);
        byte[] value = new byte[64 << 10];
        var logs = Map.of(
                partition,
                IntStream.range(0, 10_240)
                        .mapToObj(offset -> new ConsumerRecord(partition, offset, 0, null, value, List.of()))
                        .toList());
        var query = new RecordSearch.Query(
                "t",
                false,
                record -> false,
                OptionalInt.empty(),
                record -> RecordRow.of(record, Decoders.WITHOUT_SCHEMAS, Format.AUTO));
        SearchBudget budget = new SearchBudget(() -> 0);

        RecordSearch.Result result = new RecordSearch(
                        new ScriptedConsumer(logs, new Random(1), () -> {}), query, budget)
                .run(List.of(new UnreadRange(0, 0, 10_240, 10_240)));

        assertThat(budget.bytes()).isBetween(SearchBudget.BYTES_MAX, SearchBudget.BYTES_MAX + 120L * value.length);
        assertThat(result.unread())
                .singleElement()
                .extracting(UnreadRange::from)
                .isEqualTo(budget.bytes() / value.length);
    }
}
