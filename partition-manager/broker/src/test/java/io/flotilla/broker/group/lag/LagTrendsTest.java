package io.flotilla.broker.group.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.partition.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LagTrendsTest {
    private static final UUID TOPIC = new UUID(0, 1);

    /** Measures every ten seconds, and returns what each measurement found. Both functions take the time in seconds. */
    private static List<Optional<LagTrends.Growth>> measure(
            int seconds, LongUnaryOperator end, LongUnaryOperator committed) {
        LagTrends trends = LagTrends.NONE;
        List<Optional<LagTrends.Growth>> found = new ArrayList<>();
        for (long now = 0; now <= seconds; now += 10) {
            PartitionLag lag = new PartitionLag(
                    new PartitionId(TOPIC, 0),
                    OptionalLong.of(committed.applyAsLong(now)),
                    OptionalLong.of(0),
                    OptionalLong.of(end.applyAsLong(now)),
                    OptionalLong.of(end.applyAsLong(now) - committed.applyAsLong(now)),
                    OptionalLong.empty(),
                    Optional.empty());
            trends = trends.after(
                    List.of(new GroupStalls.Measurement("g", Membership.NONE, false, List.of(lag))), now * 1_000);
            found.add(trends.growthOf("g", TOPIC));
        }
        return found;
    }

    @Test
    void shouldFindAGroupThatIsSlowerThanItsTopic() {
        assertThat(measure(300, now -> 100 * now, now -> 80 * now))
                .endsWith(Optional.of(new LagTrends.Growth(Duration.ofMinutes(5), 6_000)));
    }

    @Test
    void shouldNotFindAGroupThatCatchesUpOrHasStopped() {
        assertThat(measure(600, now -> 100_000 + 100 * now, now -> 110 * now)).containsOnly(Optional.empty());
        assertThat(measure(600, now -> 100 * now, now -> 0)).containsOnly(Optional.empty());
    }

    /** The doctor reports a growth from three minutes on. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 7, 30, 33, 60, 61, 120})
    void shouldNotFindAGroupThatKeepsUpWithSteadyOrRisingTraffic(int commitSeconds) {
        for (LongUnaryOperator end : List.<LongUnaryOperator>of(now -> 1_000 * now, now -> now * now)) {
            assertThat(measure(3_600, end, now -> end.applyAsLong(now - now % commitSeconds)))
                    .noneMatch(growth -> growth.filter(found -> found.duration().toMinutes() >= 3)
                            .isPresent());
        }
    }
}
