package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostPropertiesTest {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stopTimer() {
        timer.shutdownNow();
    }

    @Test
    void shouldBeginWithTheConfiguredFirstElectionTimeout() {
        RaftProperties settings = new RaftProperties();
        Rpc.setFirstElectionTimeoutMin(settings, millis(70));
        Rpc.setFirstElectionTimeoutMax(settings, millis(90));

        HostProperties properties = new HostProperties(settings, timer, timer);

        assertThat(Rpc.firstElectionTimeoutMin(properties)).isEqualTo(millis(70));
        assertThat(Rpc.firstElectionTimeoutMax(properties)).isEqualTo(millis(90));
    }

    @Test
    void shouldReturnTheMaximumOfTheSameRangeIfTheRangeChangesAfterItsMinimumWasRead() {
        HostProperties properties = new HostProperties(new RaftProperties(), timer, timer);
        properties.setFirstElectionTimeout(millis(1000), millis(2000));

        assertThat(Rpc.firstElectionTimeoutMin(properties)).isEqualTo(millis(1000));
        properties.setFirstElectionTimeout(millis(150), millis(500));
        assertThat(Rpc.firstElectionTimeoutMax(properties)).isEqualTo(millis(2000));

        assertThat(Rpc.firstElectionTimeoutMin(properties)).isEqualTo(millis(150));
        assertThat(Rpc.firstElectionTimeoutMax(properties)).isEqualTo(millis(500));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
