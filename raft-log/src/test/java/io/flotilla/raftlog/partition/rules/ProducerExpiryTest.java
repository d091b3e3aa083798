package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a partition recognizes a producer's retries. */
class ProducerExpiryTest {
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long START = 1_000_000_000;

    private PartitionRules rules = PartitionRules.from(PartitionRules.State.EMPTY);
    private long nowMillis = START;

    private AppendOutcome append(long producer, int sequence) {
        return rules.apply(new BatchInfo(producer, (short) 0, sequence, 1), 1, nowMillis);
    }

    private void appendOfOthers(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(append(1_000 + i, 0)).isInstanceOf(AppendOutcome.Accepted.class);
        }
    }

    @Test
    void shouldKnowABatchAgainHoweverManyOthersWriteMeanwhile() {
        rules.enableTimeTracking(nowMillis);
        assertThat(append(1, 0)).isEqualTo(new AppendOutcome.Accepted(0, 0));
        nowMillis += 5 * MINUTE;

        appendOfOthers(5_000);

        assertThat(append(1, 0)).isInstanceOf(AppendOutcome.Duplicate.class);
        assertThat(append(1, 1)).isInstanceOf(AppendOutcome.Accepted.class);
    }

    @Test
    void shouldForgetWhoWasSilentForAnHourIfManyOthersWrite() {
        rules.enableTimeTracking(nowMillis);
        assertThat(append(1, 0)).isInstanceOf(AppendOutcome.Accepted.class);
        for (int i = 0; i < 7; i++) {
            nowMillis += 9 * MINUTE;
            assertThat(append(2, i)).isInstanceOf(AppendOutcome.Accepted.class);
        }
        assertThat(append(1, 0)).isInstanceOf(AppendOutcome.Duplicate.class);

        appendOfOthers(4_095);

        assertThat(append(1, 1))
                .isEqualTo(new AppendOutcome.Refusal(ErrorCode.UNKNOWN_PRODUCER, AppendOutcome.Refusal.FORGOTTEN, 1));
        assertThat(rules.state().producers()).hasSize(4_096);
    }

    @Test
    void shouldForgetNobodyForAClockThatJumpsOrForAnOutage() {
        rules.enableTimeTracking(nowMillis);
        assertThat(append(1, 0)).isInstanceOf(AppendOutcome.Accepted.class);
        long[] wrong = {START + 10_000 * MINUTE, 0, Long.MAX_VALUE, Long.MIN_VALUE, START};
        for (int i = 0; i < wrong.length; i++) {
            nowMillis = wrong[i];
            assertThat(append(2, i)).isInstanceOf(AppendOutcome.Accepted.class);
        }

        appendOfOthers(5_000);

        assertThat(append(1, 0)).isInstanceOf(AppendOutcome.Duplicate.class);
    }

    @Test
    void shouldRefuseNewProducersWhileItRemembersAsManyAsItCan() {
        rules = PartitionRules.from(PartitionRules.State.EMPTY, new ProducerLimits(2, 4, 20 * MINUTE));
        rules.enableTimeTracking(nowMillis);
        appendOfOthers(4);

        assertThat(append(1, 0)).isEqualTo(new AppendOutcome.Refusal(ErrorCode.OVERLOADED, 4, 4));
        assertThat(append(1_000, 1)).isInstanceOf(AppendOutcome.Accepted.class);
        assertThat(rules.logEndOffset()).isEqualTo(5);

        nowMillis += 10 * MINUTE;
        assertThat(append(1, 0)).isEqualTo(new AppendOutcome.Refusal(ErrorCode.OVERLOADED, 4, 4));
        nowMillis += 10 * MINUTE;
        assertThat(append(1, 0)).isEqualTo(new AppendOutcome.Accepted(5, 5));
        assertThat(rules.state().producers()).hasSize(2);
    }

    @Test
    void shouldHaveRoomForNewProducersAfterASilentNight() {
        ProducerLimits limits = new ProducerLimits(2, 4, 60 * MINUTE);
        rules = PartitionRules.from(PartitionRules.State.EMPTY, limits);
        rules.enableTimeTracking(nowMillis);
        appendOfOthers(4);
        nowMillis += 59 * MINUTE;
        assertThat(append(1, 0)).isEqualTo(new AppendOutcome.Refusal(ErrorCode.OVERLOADED, 4, 4));

        nowMillis += MINUTE;
        rules = PartitionRules.from(rules.state(), limits);

        assertThat(append(1, 0)).isEqualTo(new AppendOutcome.Accepted(4, 4));
        assertThat(append(1_000, 1))
                .isEqualTo(new AppendOutcome.Refusal(ErrorCode.UNKNOWN_PRODUCER, AppendOutcome.Refusal.FORGOTTEN, 1));
        assertThat(append(1_001, 0)).isInstanceOf(AppendOutcome.Duplicate.class);
        for (int producer = 2; producer <= 4; producer++) {
            assertThat(append(producer, 0)).isInstanceOf(AppendOutcome.Accepted.class);
        }
        assertThat(append(5, 0)).isEqualTo(new AppendOutcome.Refusal(ErrorCode.OVERLOADED, 4, 4));
    }

    /** Looks through all producers after each append, where the rules look at the oldest only. */
    private static final class NaiveModel {
        private final ProducerLimits limits;
        private final Map<Long, Long> seen = new LinkedHashMap<>(); // the one whose last append is oldest first
        private final Map<Long, Long> stamps = new LinkedHashMap<>(); // in the same order
        private final Map<Long, Integer> next = new LinkedHashMap<>();
        private long newestMillis = START;
        private long ageMillis;

        NaiveModel(ProducerLimits limits) {
            this.limits = limits;
        }

        Class<? extends AppendOutcome> apply(long producer, int sequence, long millis) {
            ageMillis += Math.max(0, Math.min(10 * MINUTE, millis - newestMillis));
            newestMillis = millis;
            if (next.containsKey(producer) && sequence != next.getOrDefault(producer, 0)) {
                return AppendOutcome.Duplicate.class;
            }
            boolean full = seen.size() >= limits.countMax()
                    && seen.values().stream().allMatch(at -> ageMillis - at < limits.keptMillis())
                    && millis - stamps.values().iterator().next() < limits.keptMillis();
            if (!next.containsKey(producer) && (sequence != 0 || full)) {
                return AppendOutcome.Refusal.class;
            }
            seen.remove(producer);
            seen.put(producer, ageMillis);
            stamps.remove(producer);
            stamps.put(producer, millis);
            next.put(producer, sequence + 1);
            List<Long> oldestFirst = new ArrayList<>(seen.keySet());
            for (long other : oldestFirst.subList(0, Math.max(0, oldestFirst.size() - limits.countKept()))) {
                if (seen.size() > limits.countMax()
                        || ageMillis - seen.getOrDefault(other, 0L) >= limits.keptMillis()) {
                    seen.remove(other);
                    stamps.remove(other);
                    next.remove(other);
                }
            }
            return AppendOutcome.Accepted.class;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldRememberLikeTheNaiveModelAndAfterEveryRestart(long seed) {
        ProducerLimits limits = new ProducerLimits(3, 8, 30 * MINUTE);
        Random random = new Random(seed);
        NaiveModel model = new NaiveModel(limits);
        rules = PartitionRules.from(PartitionRules.State.EMPTY, limits);
        rules.enableTimeTracking(nowMillis);
        int[] next = new int[80];
        Map<Class<?>, Integer> verdicts = new LinkedHashMap<>();
        for (int step = 0; step < 3_000; step++) {
            nowMillis +=
                    random.nextInt(50) == 0 ? (random.nextInt(9) - 4) * (1_000 * MINUTE) : random.nextLong(8 * MINUTE);
            int producer = random.nextInt(random.nextInt(next.length) + 1);
            int sequence = random.nextInt(4) == 0 ? Math.max(0, next[producer] - 1) : next[producer];

            Class<? extends AppendOutcome> expected = model.apply(producer, sequence, nowMillis);
            AppendOutcome actual = append(producer, sequence);

            assertThat(actual).as("seed %d step %d", seed, step).isInstanceOf(expected);
            verdicts.merge(expected, 1, Integer::sum);
            if (actual instanceof AppendOutcome.Accepted) {
                next[producer] = sequence + 1;
            } else if (actual instanceof AppendOutcome.Refusal) {
                next[producer] = 0; // it goes on under a new identity, or tries again
            }
            if (random.nextInt(50) == 0) {
                rules = PartitionRules.from(rules.state(), limits);
            }
        }
        assertThat(verdicts).as("seed %d", seed).hasSize(3);
    }
}
