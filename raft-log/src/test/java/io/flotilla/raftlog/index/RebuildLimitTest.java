package io.flotilla.raftlog.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RebuildLimitTest {
    private static final long SPAN = RebuildLimit.WINDOW.toNanos();

    @Test
    void shouldAllowSoManyRenewalsWithinASpan() {
        RebuildLimit limit = new RebuildLimit();
        for (int renewal = 0; renewal < RebuildLimit.REBUILDS_MAX; renewal++) {
            assertThat(limit.allows(Long.MAX_VALUE + renewal)).isTrue(); // nanoTime may overflow
            limit.recordRebuild(Long.MAX_VALUE + renewal);
        }

        assertThat(limit.allows(Long.MAX_VALUE + SPAN - 1)).isFalse();
        assertThat(limit.allows(Long.MAX_VALUE + SPAN)).isTrue();
    }

    @Test
    void shouldAllowTheLimitInEachSpanOfTenTimesAsManyAttempts() {
        RebuildLimit limit = new RebuildLimit();
        int attemptsPerSpan = 10 * RebuildLimit.REBUILDS_MAX;

        for (int attempt = 0; attempt < 10 * attemptsPerSpan; attempt++) {
            long nowNanos = attempt * (SPAN / attemptsPerSpan);
            assertThat(limit.allows(nowNanos)).isEqualTo(attempt % attemptsPerSpan < RebuildLimit.REBUILDS_MAX);
            if (limit.allows(nowNanos)) {
                limit.recordRebuild(nowNanos);
            }
        }
    }
}
