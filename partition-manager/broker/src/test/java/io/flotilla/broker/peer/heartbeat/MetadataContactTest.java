package io.flotilla.broker.peer.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class MetadataContactTest {
    private final MetadataContact contact = new MetadataContact(Duration.ofSeconds(2), Duration.ofSeconds(9));

    /** Takes + for a heartbeat with a response and - for one without. Returns S for stable and L for lost after each. */
    private String statesAfter(String heartbeats) {
        StringBuilder states = new StringBuilder();
        heartbeats.chars().forEach(heartbeat -> {
            contact.heartbeatDue();
            if (heartbeat == '+') {
                contact.leaderResponded();
            }
            states.append(contact.isLost() ? 'L' : contact.isStable() ? 'S' : '.');
        });
        return states.toString();
    }

    @Test
    void shouldKeepItsLeadershipsThroughElections() {
        assertThat(statesAfter("+--+---+")).isEqualTo("SSSSSS.S");
    }

    @Test
    void shouldRefuseLeadershipsBeforeAndAfterOtherBrokersMayOfferThem() {
        assertThat(statesAfter("+------")).isEqualTo("SSS..LL");
        assertThat(contact.alarms()).singleElement().asString().contains("for 12 s");

        assertThat(statesAfter("+++")).isEqualTo("..S");
        assertThat(contact.alarms()).isEmpty();
    }
}
