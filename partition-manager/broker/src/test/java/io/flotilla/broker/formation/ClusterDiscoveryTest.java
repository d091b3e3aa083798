package io.flotilla.broker.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.config.SeedList;
import org.junit.jupiter.api.Test;

class ClusterDiscoveryTest {
    @Test
    void shouldNameSeedsThatCannotBeResolved() {
        String impossible = "x".repeat(64); // longer than a name can be, so that nobody is asked for it

        assertThat(ClusterDiscovery.unresolved(SeedList.parse("1@127.0.0.1:1,2@" + impossible + ":1,3@[::1]:1")))
                .isEqualTo(impossible);
    }
}
