package io.flotilla.broker.peer.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.identity.VoterContact;
import io.flotilla.broker.internal.v1.ClusterMembership;
import io.flotilla.broker.internal.v1.IdentifyRequest;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.broker.peer.VoterContacts;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand.RegisterBroker;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.core.Transition;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 at {@code new-1} searches a scripted network. */
final class PeerLocatorTest {
    private static final String SEEDS = "1@new-1:9094,2@new-2:9094,3@new-3:9094";
    private static final String FORMER_SEEDS = SEEDS.replace("new", "old");
    private static final MetadataImage IMAGE = MetadataImage.empty("own");

    private final Map<String, IdentifyResponse.Builder> network = new HashMap<>();
    private DataDirectory directory;
    private PeerLocator locator;

    @BeforeEach
    void open(@TempDir Path path) throws IOException {
        directory = DataDirectory.open(path, 1);
        directory.join(
                new Membership("own", List.of(new Peer(directory.identity().peerId(), "old-1", 9095))));
        directory.contacts(List.of(new VoterContact(2, grpc("old-2")), new VoterContact(4, grpc("old-4"))));
        BrokerConfig config = BrokerConfig.of(Map.of(
                "node.id",
                "1",
                "data.dir",
                path.toString(),
                "cluster.seeds",
                SEEDS,
                "advertised.listeners",
                "GRPC://new-1:9094,INTERNAL://new-1:9095"));
        locator = new PeerLocator(
                config,
                directory,
                new VoterContacts(directory, config.seeds())::addressesOf,
                (address, request) -> Optional.ofNullable(network.get(address.host()))
                        .map(response -> CompletableFuture.completedFuture(response.build()))
                        .orElseGet(() -> CompletableFuture.failedFuture(new IOException(address + " is down"))),
                Runnable::run);
    }

    @AfterEach
    void close() throws IOException {
        directory.close();
    }

    @Test
    void shouldPreferTheConfiguredAddressAndLearnTheRaftAddressThere() {
        run(2, "old-2", FORMER_SEEDS);
        run(2, "new-2", SEEDS);

        assertThat(locator.raftAddress(PeerId.of(2, "disk"), IMAGE)).isCompletedWithValue(new HostPort("new-2", 9095));
    }

    @Test
    void shouldAskTheSeedsIfAnotherBrokerHasTheStoredAddress() {
        run(5, "old-4", SEEDS);
        run(4, "new-4", SEEDS);
        run(3, "new-3", SEEDS).addAnnounced(BrokerLocation.encode(4, grpc("new-4")));

        assertThat(locator.grpcAddress(4, IMAGE)).isCompletedWithValue(grpc("new-4"));
    }

    @Test
    void shouldRejectABrokerOfAnotherCluster() {
        run(4, "old-4", SEEDS).getMembershipBuilder().setClusterId("other");

        assertThatThrownBy(locator.grpcAddress(4, IMAGE)::join)
                .hasMessageContaining("old-4:9094 belongs to cluster other");
    }

    @Test
    void shouldRejectABrokerThatHasAllOthersAtOtherAddresses() {
        run(4, "old-4", FORMER_SEEDS);

        assertThatThrownBy(locator.grpcAddress(4, IMAGE)::join).hasMessageContaining("another copy of this cluster");
    }

    @Test
    void shouldAcceptOutdatedSeedsFromABrokerThatHasFollowedAMove() {
        run(4, "old-4", FORMER_SEEDS).addLocated(BrokerLocation.encode(2, grpc("new-2")));

        assertThat(locator.grpcAddress(4, IMAGE)).isCompletedWithValue(grpc("old-4"));
    }

    @Test
    void shouldAcceptABrokerThatKnowsASeedOnlyByItsConfiguredName() {
        run(2, "new-2", SEEDS).addLocated(BrokerLocation.encode(2, grpc("advertised-2")));
        run(4, "old-4", "2@new-2:9094");

        assertThat(locator.grpcAddress(2, IMAGE)).isCompletedWithValue(grpc("advertised-2"));
        assertThat(locator.grpcAddress(4, IMAGE)).isCompletedWithValue(grpc("old-4"));
    }

    @Test
    void shouldNotTakeItselfForADuplicateIfItsFormerNameStillResolves() {
        run(2, "new-2", SEEDS).addLocated(BrokerLocation.encode(1, grpc("old-1")));
        run(1, "old-1", SEEDS).setDirectoryId(directory.identity().directoryId());

        assertThat(locator.grpcAddress(2, IMAGE)).isCompletedWithValue(grpc("new-2"));
    }

    @Test
    void shouldStopUsingAPeerThatTurnsOutToWorkWithAnotherProcessOfThisBroker() {
        run(2, "new-2", SEEDS).addLocated(BrokerLocation.encode(1, grpc("old-1")));
        assertThat(locator.grpcAddress(2, IMAGE)).isCompletedWithValue(grpc("new-2"));

        run(1, "old-1", FORMER_SEEDS).setDirectoryId(directory.identity().directoryId());

        await().until(() -> locator.raftAddress(PeerId.of(2, "disk"), IMAGE).isCompletedExceptionally());
        assertThatThrownBy(locator::requireNoDuplicate).hasMessageContaining("running at old-1:9094");
    }

    @Test
    void shouldSearchAgainAtOnceWhenAMissingBrokerAnnouncesItself() {
        assertThat(locator.grpcAddress(4, IMAGE)).isCompletedExceptionally();

        run(4, "new-4", SEEDS);
        announce(4, "new-4");

        assertThat(locator.grpcAddress(4, IMAGE)).isCompletedWithValue(grpc("new-4"));
    }

    @Test
    void shouldSearchAgainAtOnceWhenALocatedBrokerAnnouncesAnotherAddress() {
        run(4, "old-4", SEEDS);
        assertThat(locator.grpcAddress(4, IMAGE)).isCompletedWithValue(grpc("old-4"));

        network.remove("old-4");
        run(4, "new-4", SEEDS);
        announce(4, "new-4");

        assertThat(locator.raftAddress(PeerId.of(4, "disk"), IMAGE)).isCompletedWithValue(new HostPort("new-4", 9095));
    }

    @Test
    void shouldSearchAfterANewRegistrationOnlyIfItsAddressHasChanged() {
        run(2, "new-2", SEEDS);
        locator.onImage(imageWithBroker2("new-2", "rack-a"));
        network.remove("new-2");
        run(2, "old-2", SEEDS.replace("new-2", "old-2"));

        locator.onImage(imageWithBroker2("new-2", "rack-b"));
        assertThat(locator.grpcAddress(2, IMAGE)).isCompletedWithValue(grpc("new-2"));

        locator.onImage(imageWithBroker2("old-2", "rack-b"));
        assertThat(locator.grpcAddress(2, IMAGE)).isCompletedWithValue(grpc("old-2"));
    }

    @Test
    void shouldKeepTheNewestOfTenTimesTooManyAnnouncements() {
        IdentifyResponse.Builder response = IdentifyResponse.newBuilder();
        for (int id = 1; id <= 10 * Limits.BROKERS_MAX; id++) {
            locator.onIdentify(
                    IdentifyRequest.newBuilder()
                            .setCaller(BrokerLocation.encode(id, grpc("host")))
                            .build(),
                    response.clear());
        }

        assertThat(response.getAnnouncedList())
                .hasSize(Limits.BROKERS_MAX)
                .allMatch(contact -> contact.getBrokerId() > 9 * Limits.BROKERS_MAX);
    }

    private static MetadataImage imageWithBroker2(String host, String rack) {
        var command = new RegisterBroker(2, "disk", new Endpoint(host, 9094), new Endpoint(host, 9095), rack, 0, 0);
        return Transition.apply(IMAGE, command).image();
    }

    private void announce(int id, String host) {
        locator.onIdentify(
                IdentifyRequest.newBuilder()
                        .setCaller(BrokerLocation.encode(id, grpc(host)))
                        .build(),
                IdentifyResponse.newBuilder());
    }

    /** Adds a broker that responds as those of 0.3.0 do. */
    private IdentifyResponse.Builder run(int id, String host, String seeds) {
        IdentifyResponse.Builder response = IdentifyResponse.newBuilder()
                .setNodeId(id)
                .setDirectoryId("disk")
                .setRaftHost(host)
                .setRaftPort(9095)
                .setSeedList(seeds)
                .setMembership(ClusterMembership.newBuilder().setClusterId("own"));
        network.put(host, response);
        return response;
    }

    private static HostPort grpc(String host) {
        return new HostPort(host, 9094);
    }
}
