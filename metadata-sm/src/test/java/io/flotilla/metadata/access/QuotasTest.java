package io.flotilla.metadata.access;

import static io.flotilla.metadata.access.AccessFixtures.client;
import static io.flotilla.metadata.access.AccessFixtures.pair;
import static io.flotilla.metadata.access.AccessFixtures.user;
import static io.flotilla.metadata.access.QuotaKey.CONSUMER_BYTE_RATE;
import static io.flotilla.metadata.access.QuotaKey.PRODUCER_BYTE_RATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.access.Quotas.Limit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QuotasTest {
    private record Level(QuotaSubject subject, QuotaSubject sharedBy) {}

    @Test
    void shouldGoByKafkasPrecedence() {
        List<Level> weakestFirst = List.of(
                new Level(client(""), client("app")),
                new Level(client("app"), client("app")),
                new Level(user(""), user("ann")),
                new Level(pair("", ""), pair("ann", "app")),
                new Level(pair("", "app"), pair("ann", "app")),
                new Level(user("ann"), user("ann")),
                new Level(pair("ann", ""), pair("ann", "app")),
                new Level(pair("ann", "app"), pair("ann", "app")));
        Quotas quotas = Quotas.NONE;
        long value = 0;
        for (Level level : weakestFirst) {
            quotas = quotas.with(Map.of(level.subject(), Map.of(PRODUCER_BYTE_RATE, ++value)));

            assertThat(quotas.limitOf(PRODUCER_BYTE_RATE, "ann", "app")).contains(new Limit(level.sharedBy(), value));
        }
    }

    @Test
    void shouldFindEachKeyByItselfAndLeaveOthersAlone() {
        Quotas quotas = Quotas.NONE.with(
                Map.of(user("ann"), Map.of(PRODUCER_BYTE_RATE, 10L), client("app"), Map.of(CONSUMER_BYTE_RATE, 20L)));

        assertThat(quotas.limitOf(CONSUMER_BYTE_RATE, "ann", "app")).contains(new Limit(client("app"), 20));
        assertThat(quotas.limitOf(CONSUMER_BYTE_RATE, "ann", "")).isEmpty();
        assertThat(quotas.limitOf(PRODUCER_BYTE_RATE, "bob", "app")).isEmpty();
    }
}
