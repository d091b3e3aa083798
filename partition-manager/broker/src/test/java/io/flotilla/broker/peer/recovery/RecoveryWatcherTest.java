package io.flotilla.broker.peer.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.formation.IdentifyClient;
import io.flotilla.broker.formation.IdentifyService;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.peer.InternalEndpoint;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecoveryWatcherTest {
    private static final Peer VOTER = new Peer(PeerId.of(2, "disk"), "127.0.0.1", 2);
    private static final Membership OLD = new Membership("own", List.of(VOTER));
    private static final Membership RECOVERED = OLD.recoveredAs(new GroupId(new UUID(0, 1)), VOTER);
    private static final MetadataImage IMAGE = MetadataImage.empty("own");

    @Test
    void shouldNotServeIfARecoveredSeedHasStartedDuringTheRegistration(@TempDir Path first, @TempDir Path second)
            throws IOException {
        try (DataDirectory lost = DataDirectory.open(first, 1);
                DataDirectory survivor = DataDirectory.open(second, 2)) {
            lost.join(OLD);
            survivor.join(OLD);
            assertThat(survivor.adopt(RECOVERED)).isTrue();
            InternalEndpoint endpoint =
                    new InternalEndpoint(survivor::identity, failure -> Status.UNAVAILABLE.asRuntimeException());
            Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(endpoint)
                    .build()
                    .start();
            int port = server.getPort();
            BrokerConfig seed = configOf(survivor, port, port);
            try (PeerClient ofLost = clientOf(configOf(lost, 1, port), lost);
                    PeerClient ofSurvivor = clientOf(seed, survivor)) {
                CountDownLatch stop = new CountDownLatch(1);
                IdentifyClient identify = new IdentifyClient(1, ofLost);
                RecoveryWatcher watcher = new RecoveryWatcher(lost, identify, stop::countDown);
                assertThat(watcher.checkAtStartup(OLD)).isEqualTo(OLD);

                new IdentifyService(seed, survivor, ofSurvivor.locator()).addTo(endpoint);
                await().until(() -> identify.membershipOf(2, IMAGE).join().isPresent());

                assertThatThrownBy(() -> watcher.checkBeforeServing(OLD, IMAGE, stop))
                        .isInstanceOf(InterruptedException.class);
                assertThat(lost.identity().membership()).contains(RECOVERED);
            } finally {
                server.shutdownNow();
            }
        }
    }

    @Test
    void shouldAskBrokersThatAreInServiceInTurnInEveryTenthInterval() {
        assertThat(askedIn(40, id -> true)).containsExactly(2, 3, 2, 3);
    }

    @Test
    void shouldAskABrokerThatIsOutOfServiceInTheOtherIntervals() {
        assertThat(askedIn(10, id -> id == 2)).containsExactly(2, 3, 3, 3, 3, 3, 3, 3, 3, 3);
        assertThat(askedIn(4, id -> false)).containsExactly(2, 3, 2, 3);
    }

    private static int[] askedIn(int intervals, IntPredicate inService) {
        return IntStream.range(0, intervals)
                .flatMap(interval -> RecoveryWatcher.next(interval, List.of(2, 3), inService).stream())
                .toArray();
    }

    private static BrokerConfig configOf(DataDirectory directory, int port, int seedPort) {
        return BrokerConfig.of(Map.of(
                "node.id",
                Integer.toString(directory.identity().nodeId()),
                "data.dir",
                directory.path().toString(),
                "cluster.seeds",
                "2@127.0.0.1:" + seedPort,
                "listeners",
                "GRPC://127.0.0.1:" + port + ",INTERNAL://127.0.0.1:2"));
    }

    private static PeerClient clientOf(BrokerConfig config, DataDirectory directory) {
        return new PeerClient(
                config, directory, Runnable::run, BrokerNetwork.PLAIN, (channel, address) -> channel.usePlaintext());
    }
}
