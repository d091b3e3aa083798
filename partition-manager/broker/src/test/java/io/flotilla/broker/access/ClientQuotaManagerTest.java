package io.flotilla.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.access.Principal;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.metadata.access.QuotaSubject;
import io.flotilla.metadata.access.Quotas;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientQuotaManagerTest {
    private static final long RATE = 1_000_000;
    private static final QuotaKey KEY = QuotaKey.PRODUCER_BYTE_RATE;

    private final AtomicLong nanos = new AtomicLong();
    private final ClientQuotaManager clientQuotaManager = new ClientQuotaManager(
            () -> Quotas.NONE.with(Map.of(new QuotaSubject(Optional.of(""), Optional.empty()), Map.of(KEY, RATE))),
            nanos::get);

    private static Requester user(String name, String clientId) {
        return new Requester(Principal.user(name), "10.0.0.1", clientId);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKeepACallerThatPausesAsToldToItsRate(long seed) {
        Random random = new Random(seed);
        long sent = 0;

        while (nanos.get() < Duration.ofSeconds(200).toNanos()) {
            int bytes = 1 + random.nextInt(1 << random.nextInt(21));
            sent += bytes;
            nanos.addAndGet(
                    clientQuotaManager.charge(user("ann", ""), KEY, bytes).toNanos());
            clientQuotaManager.removeFullBuckets();
        }

        double seconds = (double) nanos.get() / 1e9;
        assertThat((double) sent / seconds).as("seed %d", seed).isBetween(0.99 * RATE, 1.01 * RATE);
    }

    @Test
    void shouldShareAnAllowanceBetweenTheClientsOfAUserOnly() {
        assertThat(clientQuotaManager.charge(user("ann", "one"), KEY, 3 * RATE)).isEqualTo(Duration.ofSeconds(2));

        assertThat(clientQuotaManager.charge(user("ann", "two"), KEY, 0)).isEqualTo(Duration.ofSeconds(2));
        assertThat(clientQuotaManager.charge(user("bob", "one"), KEY, RATE)).isZero();
        assertThat(clientQuotaManager.charge(user("ann", "one"), QuotaKey.CONSUMER_BYTE_RATE, 9 * RATE))
                .isZero();
        assertThat(clientQuotaManager.charge(new Requester(Principal.broker("1"), "", ""), KEY, 9 * RATE))
                .isZero();
    }

    @Test
    void shouldKeepTheDebtThatOnePauseCannotPay() {
        assertThat(clientQuotaManager.charge(user("ann", ""), KEY, 41 * RATE)).isEqualTo(ClientQuotaManager.PAUSE_MAX);

        nanos.addAndGet(ClientQuotaManager.PAUSE_MAX.toNanos());
        clientQuotaManager.removeFullBuckets();

        assertThat(clientQuotaManager.charge(user("ann", ""), KEY, 0)).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void shouldKeepUsersApartWithTenTimesTheClientIdsThatItTracks() {
        Quotas perClient = Quotas.NONE.with(Map.of(
                new QuotaSubject(Optional.of(""), Optional.of("")), Map.of(KEY, RATE),
                new QuotaSubject(Optional.of("ann"), Optional.of("bulk")), Map.of(KEY, 10 * RATE),
                new QuotaSubject(Optional.of("cy"), Optional.empty()), Map.of(KEY, RATE)));
        ClientQuotaManager full = new ClientQuotaManager(() -> perClient, nanos::get, 100);

        int unpaused = 0;
        for (int client = 0; client < 1_000; client++) {
            unpaused += full.charge(user("ann", "client-" + client), KEY, RATE).isZero() ? 1 : 0;
        }

        assertThat(unpaused)
                .as("those that it tracks, and the first of the rest")
                .isEqualTo(101);
        assertThat(full.charge(user("bob", "one"), KEY, RATE))
                .as("another user")
                .isZero();
        assertThat(full.charge(user("ann", "bulk"), KEY, 10 * RATE))
                .as("another rate")
                .isZero();
        assertThat(full.charge(user("cy", "one"), KEY, 3 * RATE)).isEqualTo(Duration.ofSeconds(2));
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        full.removeFullBuckets();
        assertThat(full.charge(user("cy", "two"), KEY, 0))
                .as("a user's debt stays")
                .isEqualTo(Duration.ofSeconds(1));
    }
}
