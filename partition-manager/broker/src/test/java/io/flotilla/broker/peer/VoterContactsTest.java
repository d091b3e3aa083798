package io.flotilla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.config.SeedList;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.VoterContact;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoterContactsTest {
    private static final HostPort SEED = HostPort.parse("new:9094");
    private static final HostPort KEPT = HostPort.parse("old:9094");

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path path;

    @Test
    void shouldLookInEachPlaceInTurnWhileABrokerDoesNotAnswer() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, 2)) {
            directory.contacts(List.of(new VoterContact(1, KEPT)));
            VoterContacts contacts = new VoterContacts(directory, SeedList.parse("1@" + SEED));

            assertThat(contacts.addressOf(1)).contains(KEPT);
            contacts.failed(1, KEPT);
            assertThat(contacts.addressOf(1)).contains(SEED);
            contacts.failed(1, KEPT); // an answer that was late
            assertThat(contacts.addressOf(1)).contains(SEED);
            contacts.failed(1, SEED);
            assertThat(contacts.addressOf(1)).contains(KEPT);
            assertThat(contacts.addressOf(3)).isEmpty();
        }
    }

    @Test
    void shouldKnowTheNewestVotersAfterTenTimesAsManyAsItKeeps() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, 2)) {
            VoterContacts contacts = new VoterContacts(directory, SeedList.parse("1@" + SEED));

            for (int id = 10; id < 10 + 10 * VoterContacts.LEARNED_MAX; id++) {
                HostPort address = new HostPort("broker-" + id, 9094);
                contacts.learned(List.of(new VoterContact(3, KEPT), new VoterContact(id, address)));

                assertThat(contacts.addressOf(id)).contains(address);
                assertThat(contacts.addressOf(3)).as("a voter that stays").contains(KEPT);
            }

            assertThat(contacts.brokerIds()).as("and the seed").hasSize(VoterContacts.LEARNED_MAX + 1);
        }
    }
}
