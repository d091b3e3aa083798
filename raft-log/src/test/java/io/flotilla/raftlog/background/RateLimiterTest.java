package io.flotilla.raftlog.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RateLimiterTest {
    private final RateLimiter limiter = new RateLimiter(10, Duration.ofSeconds(10), 0);

    private long allowedAt(long seconds) {
        return IntStream.range(0, 100)
                .filter(attempt -> limiter.tryAcquire(TimeUnit.SECONDS.toNanos(seconds)))
                .count();
    }

    @Test
    void shouldAllowItsEventsAtOnceAndThenAtItsRate() {
        assertThat(List.of(allowedAt(0), allowedAt(3), allowedAt(3), allowedAt(1_000)))
                .containsExactly(10L, 3L, 0L, 10L);
    }
}
