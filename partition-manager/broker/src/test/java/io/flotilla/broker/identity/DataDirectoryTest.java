package io.flotilla.broker.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.config.ConfigException;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    private static final Membership MEMBERSHIP = new Membership(
            "cluster-1",
            List.of(new Peer(PeerId.of(2, "bb"), "::1", 9095), new Peer(PeerId.of(1, "aa"), "host", 9095)));

    private static final List<VoterContact> CONTACTS =
            List.of(new VoterContact(4, new HostPort("::1", 9094)), new VoterContact(5, new HostPort("host", 9094)));

    private final Path temporary;

    DataDirectoryTest(@TempDir Path temporary) {
        this.temporary = temporary;
    }

    @Test
    void shouldFormatANewDirectoryAndKeepItsIdentity() throws IOException {
        Identity made;
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            made = directory.identity();
        }

        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            assertThat(directory.identity()).isEqualTo(made);
            assertThat(made.membership()).isEmpty();
            assertThat(made.directoryId()).matches("[0-9a-f]{16}");
        }
    }

    @Test
    void shouldRememberItsCluster() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            directory.join(MEMBERSHIP);
            directory.metadataStarted();
        }

        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            assertThat(directory.identity().membership()).contains(MEMBERSHIP);
            assertThat(directory.identity().metadataStarted()).isTrue();
        }
    }

    @Test
    void shouldRememberWhoVotesAndThatItDoesNotAnyMore() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            directory.join(MEMBERSHIP);
            directory.metadataStarted();
            directory.contacts(CONTACTS);
            directory.metadataRetired();
        }

        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            assertThat(directory.identity().contacts()).isEqualTo(CONTACTS);
            assertThat(directory.identity().metadataRetired()).isTrue();

            directory.metadataStarted();
            assertThat(directory.identity().metadataRetired()).isFalse();
        }
    }

    @Test
    void shouldRefuseAnotherCluster() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            directory.join(MEMBERSHIP);

            assertThatThrownBy(() -> directory.join(new Membership("cluster-2", MEMBERSHIP.voters())))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContainingAll(path().toString(), "cluster-1", "cluster-2");
        }
    }

    @Test
    void shouldRefuseADirectoryInUse() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            assertThatThrownBy(() -> DataDirectory.open(path(), 1))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContainingAll(directory.path().toString(), "in use");
        }
    }

    @Test
    void shouldRefuseAnotherNode() throws IOException {
        DataDirectory.open(path(), 1).close();

        assertThatThrownBy(() -> DataDirectory.open(path(), 2))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("belongs to node 1", "node.id is 2");
    }

    @Test
    void shouldSayOnceADirectoryIsNotForTheFirstRelease() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            directory.featureLevel(1);
            assertThat(path().resolve("meta.properties")).content().startsWith("format.version=1\n");

            directory.featureLevel(2);
            directory.join(MEMBERSHIP);
        }

        assertThat(path().resolve("meta.properties")).content().startsWith("format.version=2\n");
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            assertThat(directory.identity().membership()).contains(MEMBERSHIP);
        }
    }

    @Test
    void shouldRefuseDataWithoutIdentity() throws IOException {
        Files.createDirectories(path().resolve("partitions"));

        assertThatThrownBy(() -> DataDirectory.open(path(), 1))
                .hasMessageContainingAll("partitions", "meta.properties");
    }

    @Test
    void shouldLeaveTheDirectoryOfALaterReleaseAlone() throws IOException {
        byte[] later = MetaProperties.encode(new Identity(99, 1, "aa", Optional.empty(), false, false, List.of()));
        Files.createDirectories(path());
        Files.write(path().resolve("meta.properties"), later);

        assertThatThrownBy(() -> DataDirectory.open(path(), 1))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("format.version 99", "start a newer release");
        assertThat(path().resolve("meta.properties")).hasBinaryContent(later);
    }

    @Test
    void shouldKnowTheDirectoryOfAKafkaBroker() throws IOException {
        Files.createDirectories(path());
        Files.writeString(path().resolve("meta.properties"), "#\n#today\ncluster.id=abc\nversion=1\nnode.id=1\n");

        assertThatThrownBy(() -> DataDirectory.open(path(), 1))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("Kafka", "data.dir");
    }

    @Test
    void shouldNoticeEveryFlippedBitOfItsIdentity() throws IOException {
        Identity all = new Identity(2, 1, "aa", Optional.of(MEMBERSHIP), true, true, CONTACTS);
        byte[] good = MetaProperties.encode(all);
        assertThat(MetaProperties.decode(good)).isEqualTo(all);

        for (int bit = 0; bit < good.length * Byte.SIZE; bit++) {
            byte[] bad = good.clone();
            bad[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThatThrownBy(() -> MetaProperties.decode(bad))
                    .as("bit %d", bit)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldRepairItsIdentityFromTheCopyAndTheCopyFromIt() throws IOException {
        Identity made;
        try (DataDirectory directory = DataDirectory.open(path(), 1)) {
            directory.join(MEMBERSHIP);
            made = directory.identity();
        }
        byte[] good = Files.readAllBytes(path().resolve("meta.properties"));

        for (String name : List.of("meta.properties", "meta.properties.copy")) {
            for (boolean gone : List.of(true, false)) {
                Files.writeString(path().resolve(name), "format.version=1\n");
                if (gone) {
                    Files.delete(path().resolve(name));
                }

                try (DataDirectory directory = DataDirectory.open(path(), 1)) {
                    assertThat(directory.identity()).isEqualTo(made);
                }
                assertThat(path().resolve("meta.properties")).hasBinaryContent(good);
                assertThat(path().resolve("meta.properties.copy")).hasBinaryContent(good);
            }
        }
    }

    @Test
    void shouldRefuseTheIdentityOfAnotherDirectory() throws IOException {
        DataDirectory.open(path(), 1).close();
        Path foreign = temporary.resolve("foreign");
        DataDirectory.open(foreign, 1).close();
        Files.copy(
                foreign.resolve("meta.properties"),
                path().resolve("meta.properties"),
                StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> DataDirectory.open(path(), 1)).hasMessageContaining("another data directory");
    }

    @Test
    void shouldSayHowToRecoverFromADamagedIdentity() throws IOException {
        DataDirectory.open(path(), 1).close();
        Files.writeString(path().resolve("meta.properties"), "format.version=1\n");
        Files.writeString(path().resolve("meta.properties.copy"), "format.version=1\n");

        assertThatThrownBy(() -> DataDirectory.open(path(), 1)).hasMessageContainingAll("damaged", "restore");
    }

    private Path path() {
        return temporary.resolve("data");
    }

    @Test
    void shouldAdoptOnlyARecoveryOfItsOwnMetadata(@TempDir Path data) throws IOException {
        Peer source = MEMBERSHIP.voters().get(0);
        Membership recovered = MEMBERSHIP.recoveredAs(new GroupId(new UUID(0, 1)), source);
        Membership rival = MEMBERSHIP.recoveredAs(new GroupId(new UUID(0, 2)), source);
        try (DataDirectory opened = DataDirectory.open(data, 1)) {
            opened.join(MEMBERSHIP);

            assertThat(opened.adopt(recovered)).isTrue();
            assertThat(opened.adopt(MEMBERSHIP)).isFalse();
            assertThat(opened.adopt(rival)).isFalse();
            assertThat(opened.adopt(rival.recoveredAs(new GroupId(new UUID(0, 3)), source)))
                    .isFalse();
        }
        try (DataDirectory reopened = DataDirectory.open(data, 1)) {
            assertThat(reopened.identity().membership()).contains(recovered);
            assertThat(reopened.identity().formatVersion()).isEqualTo(6);
        }
    }
}
