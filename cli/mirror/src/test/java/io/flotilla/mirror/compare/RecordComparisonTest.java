package io.flotilla.mirror.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mirror.source.TypedRecord;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordHeader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordComparisonTest {
    private static final RecordComparison.KeyShare ALL_KEYS = new RecordComparison.KeyShare(0, 1);

    @Test
    void shouldFindADifferenceExactlyIfTheKeysEndUpWithOtherValues() {
        int different = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<TypedRecord> log = IntStream.range(0, 30)
                    .mapToObj(offset ->
                            record(offset, "k" + random.nextInt(6), random.nextInt(3) == 0 ? null : "v" + offset))
                    .toList();
            List<TypedRecord> source = compacted(log, random);
            int copiedEarly = random.nextInt(log.size()); // the rest was copied after the source's compaction
            List<TypedRecord> copied = Stream.concat(
                            log.stream().limit(copiedEarly),
                            source.stream().filter(record -> record.offset() >= copiedEarly))
                    .toList();
            List<TypedRecord> target = compacted(copied, random);

            Optional<Difference> found = compare(true, source, target);

            assertThat(found.isEmpty())
                    .as("seed %d: %s", seed, found)
                    .isEqualTo(tableOf(source).equals(tableOf(target)));
            different += found.isPresent() ? 1 : 0;
        }
        assertThat(different).isBetween(20, 1_980);
    }

    @Test
    void shouldAllowNothingMissingWithoutCompaction() {
        List<TypedRecord> both = List.of(record(0, "k", "1"), record(1, "k", "2"));

        assertThat(compare(false, both, both)).isEmpty();
        assertThat(compare(false, both, both.subList(1, 2))).contains(new Difference(0, Difference.Kind.MISSING));
        assertThat(compare(false, both.subList(1, 2), both)).contains(new Difference(0, Difference.Kind.SURPLUS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCompareEveryField(boolean compacted) {
        byte[] text = {1};
        List<RecordHeader> header = List.of(new RecordHeader("h", text));
        TypedRecord original = new TypedRecord(new LogRecord(0, 5, text, text, header), false);

        assertThat(List.of(
                        new TypedRecord(original.record(), true),
                        new TypedRecord(new LogRecord(0, 6, text, text, header), false),
                        new TypedRecord(new LogRecord(0, 5, null, text, header), false),
                        new TypedRecord(new LogRecord(0, 5, text, new byte[0], header), false),
                        new TypedRecord(new LogRecord(0, 5, text, text, List.of(new RecordHeader("h", null))), false)))
                .allSatisfy(other -> assertThat(compare(compacted, List.of(original), List.of(other)))
                        .contains(new Difference(0, Difference.Kind.CONTENT)));
    }

    private static TypedRecord record(long offset, String key, @Nullable String value) {
        return new TypedRecord(
                new LogRecord(offset, 0, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8), List.of()),
                false);
    }

    /** Compacts up to a random offset, and removes the tombstones before an earlier one. */
    private static List<TypedRecord> compacted(List<TypedRecord> log, Random random) {
        int upTo = random.nextInt(31);
        int tombstonesUpTo = random.nextInt(upTo + 1);
        return log.stream()
                .filter(record -> record.record().value() != null || record.offset() >= tombstonesUpTo)
                .filter(record -> log.stream()
                        .noneMatch(later -> later.offset() > record.offset()
                                && later.offset() < upTo
                                && keyOf(later).equals(keyOf(record))))
                .toList();
    }

    private static String keyOf(TypedRecord record) {
        return Arrays.toString(record.record().key());
    }

    private static Map<String, TypedRecord> tableOf(List<TypedRecord> log) {
        Map<String, TypedRecord> table = new HashMap<>();
        log.forEach(record -> table.put(keyOf(record), record));
        table.values().removeIf(record -> record.record().value() == null);
        return table;
    }

    private static Optional<Difference> compare(boolean compacted, List<TypedRecord> source, List<TypedRecord> target) {
        RecordComparison comparison = new RecordComparison(compacted, ALL_KEYS, 100);
        Map<Long, TypedRecord> theirs =
                source.stream().collect(Collectors.toMap(TypedRecord::offset, record -> record));
        Map<Long, TypedRecord> ours = target.stream().collect(Collectors.toMap(TypedRecord::offset, record -> record));
        Stream.concat(theirs.keySet().stream(), ours.keySet().stream())
                .distinct()
                .sorted()
                .forEach(offset -> comparison.add(theirs.get(offset), ours.get(offset)));
        return comparison.difference();
    }
}
