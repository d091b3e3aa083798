package io.flotilla.suite.availability;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.fault.BrokerPool;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.plan.PlannedFault;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterPlanTest {
    private static final Set<FaultId> ALL = EnumSet.allOf(FaultId.class);

    @ParameterizedTest
    @ValueSource(longs = {-3, 1, 2, 3, 4, 5, 977})
    void shouldHoldEveryKindInEachSeedAndTwoFaultsForLong(long seed) {
        assertThat(faults(seed, ALL).map(fault -> fault.spec().id())).containsAll(ALL);
        assertThat(faults(seed, ALL).filter(fault -> fault.lengthMillis() == 120_000))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {-3, 1, 977})
    void shouldBlockEveryPoolInTenConsecutiveSeeds(long first) {
        assertThat(LongStream.range(first, first + 10)
                        .boxed()
                        .flatMap(seed -> faults(seed, Set.of(FaultId.STUCK_THREAD)))
                        .map(fault ->
                                BrokerPool.valueOf(fault.spec().parameters().getOrDefault("pool", ""))))
                .containsExactlyInAnyOrder(BrokerPool.values());
    }

    @Test
    void shouldRepeatTheSameFaultsWhenAKindRunsAlone() {
        for (FaultId kind : ALL) {
            assertThat(faults(7, Set.of(kind)).toList())
                    .isEqualTo(faults(7, ALL)
                            .filter(fault -> fault.spec().id() == kind)
                            .toList());
        }
    }

    private static Stream<PlannedFault> faults(long seed, Set<FaultId> kinds) {
        return ClusterPlan.of(seed, kinds, Duration.ofSeconds(30), Duration.ofMinutes(2)).stream()
                .flatMap(cluster -> cluster.faults().stream());
    }
}
