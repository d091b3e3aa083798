package io.flotilla.console.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.client.ClientSettings;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SessionsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Sessions sessions = new Sessions(nanos::get);
    private final AtomicInteger released = new AtomicInteger();
    private final ClusterClient unconnected = ClusterClient.withoutProbe(ClientSettings.of("broker.invalid"));

    @AfterEach
    void close() {
        unconnected.close();
    }

    private String start() {
        return sessions.start(new Viewer("ann", unconnected, Visibility.ALL, nanos::get), released::incrementAndGet);
    }

    @Test
    void shouldKeepTheRecentlyUsedOfTenTimesTheSessionsThatFit() {
        String active = start();
        for (int login = 1; login < 10 * Sessions.SESSIONS_MAX; login++) {
            start();
            assertThat(sessions.use(active)).isPresent();
        }

        assertThat(released).hasValue(9 * Sessions.SESSIONS_MAX);
    }

    @Test
    void shouldEndAnIdleSessionAndThenABusyOne() {
        String idle = start();
        String busy = start();
        for (int minutes = 20; minutes <= 12 * 60; minutes += 20) {
            nanos.set(Duration.ofMinutes(minutes).toNanos());
            assertThat(sessions.use(busy)).isPresent();
            assertThat(released).hasValue(minutes > 30 ? 1 : 0);
        }
        nanos.incrementAndGet();

        assertThat(sessions.use(idle)).isEmpty();
        assertThat(sessions.use(busy)).isEmpty();
    }

    @Test
    void shouldPauseAnAddressAfterAWrongPasswordAndBoundTheAddresses() {
        LoginThrottle throttle = new LoginThrottle(nanos::get);
        assertThat(throttle.begin("a")).isTrue();
        throttle.end("a", false);

        assertThat(throttle.begin("a")).isFalse();
        nanos.addAndGet(LoginThrottle.PAUSE.toNanos());
        assertThat(IntStream.range(0, 10 * LoginThrottle.ADDRESSES_MAX)
                        .filter(address -> throttle.begin("a".repeat(address + 1))))
                .startsWith(0)
                .hasSize(LoginThrottle.ADDRESSES_MAX);
    }

    @Test
    void shouldEndASessionThatOnlyPolls() {
        String polling = start();

        nanos.set(Sessions.IDLE_MAX.toNanos());
        assertThat(sessions.find(polling)).isPresent();
        nanos.incrementAndGet();

        assertThat(sessions.find(polling)).isEmpty();
    }
}
