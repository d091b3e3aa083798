package io.flotilla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.config.SeedList;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.VoterContact;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoterContactsTest {
    private static final HostPort SEED = HostPort.parse("new:9094");
    private static final HostPort KEPT = HostPort.parse("old:9094");
    private static final MetadataImage IMAGE = MetadataImage.empty("cluster");

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path path;

    @Test
    void shouldPutTheConfiguredAddressBeforeTheStoredOne() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, 2)) {
            directory.contacts(List.of(new VoterContact(1, KEPT)));
            VoterContacts contacts = new VoterContacts(directory, SeedList.parse("1@" + SEED));

            assertThat(contacts.addressesOf(1, IMAGE)).containsExactly(SEED, KEPT);
            assertThat(contacts.addressesOf(3, IMAGE)).isEmpty();
        }
    }

    @Test
    void shouldKnowTheNewestVotersAfterTenTimesAsManyAsItKeeps() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, 2)) {
            VoterContacts contacts = new VoterContacts(directory, SeedList.parse("1@" + SEED));

            for (int id = 10; id < 10 + 10 * VoterContacts.LEARNED_MAX; id++) {
                HostPort address = new HostPort("broker-" + id, 9094);
                contacts.learned(List.of(new VoterContact(3, KEPT), new VoterContact(id, address)));

                assertThat(contacts.addressesOf(id, IMAGE)).contains(address);
                assertThat(contacts.addressesOf(3, IMAGE))
                        .as("a voter that stays")
                        .contains(KEPT);
            }

            assertThat(contacts.brokerIds()).as("and the seed").hasSize(VoterContacts.LEARNED_MAX + 1);
        }
    }
}
