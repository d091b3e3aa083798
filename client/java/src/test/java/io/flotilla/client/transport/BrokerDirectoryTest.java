package io.flotilla.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.BrokerAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerDirectoryTest {
    private static final BrokerAddress FIRST = new BrokerAddress("first", 1);
    private static final BrokerAddress RETIRED = new BrokerAddress("retired", 1);
    private static final BrokerAddress ADDED = new BrokerAddress("added", 1);

    private final BrokerDirectory brokers = new BrokerDirectory(List.of(FIRST));

    @Test
    void shouldNotGoBackToAnOlderListOfBrokers() {
        brokers.update(8, List.of(FIRST, ADDED));

        brokers.update(7, List.of(FIRST, RETIRED));
        assertThat(brokers.candidates()).containsExactly(FIRST, ADDED);

        brokers.update(0, List.of(FIRST, RETIRED));
        assertThat(brokers.candidates()).as("of a broker that does not tell").containsExactly(FIRST, RETIRED);
    }

    @Test
    void shouldTakeAnyListOnceTheMetadataHasRebuilt() {
        brokers.update(8, List.of(FIRST, RETIRED));
        brokers.resetVersion();

        brokers.update(1, List.of(FIRST, ADDED));

        assertThat(brokers.candidates()).containsExactly(FIRST, ADDED);
    }
}
