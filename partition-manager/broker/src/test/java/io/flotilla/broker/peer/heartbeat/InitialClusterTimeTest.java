package io.flotilla.broker.peer.heartbeat;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.clock.ClusterClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class InitialClusterTimeTest {
    private final ClusterClock clock = ClusterClock.ofSystem();
    private final Queue<CompletableFuture<OptionalLong>> responses = new ArrayDeque<>();

    private InitialClusterTime ofBrokerOne(Optional<Integer> leader, int featureLevel) {
        return new InitialClusterTime(1, () -> leader, () -> featureLevel, broker -> responses.remove());
    }

    @Test
    void shouldRetryUntilTheLeaderReportsItsTime() throws InterruptedException {
        long tomorrow = clock.millis() + Duration.ofDays(1).toMillis();
        responses.addAll(List.of(
                CompletableFuture.failedFuture(new IOException("deadline exceeded")),
                completedFuture(OptionalLong.empty()),
                completedFuture(OptionalLong.of(tomorrow))));

        ofBrokerOne(Optional.of(2), 2).await(clock, new CountDownLatch(1));

        assertThat(clock.millis()).isGreaterThanOrEqualTo(tomorrow);
    }

    @Test
    void shouldNotWaitAsTheLeaderOrForALeaderOfTheFirstRelease() throws InterruptedException {
        CountDownLatch stopsAtTheFirstRetry = new CountDownLatch(0);
        responses.add(completedFuture(OptionalLong.empty()));

        ofBrokerOne(Optional.of(1), 2).await(clock, stopsAtTheFirstRetry);
        ofBrokerOne(Optional.of(2), 1).await(clock, stopsAtTheFirstRetry);

        assertThat(responses).isEmpty();
    }

    @Test
    void shouldStopWaitingForALeaderWhenTheBrokerStops() {
        assertThatThrownBy(() -> ofBrokerOne(Optional.empty(), 2).await(clock, new CountDownLatch(0)))
                .isInstanceOf(InterruptedException.class);
    }
}
