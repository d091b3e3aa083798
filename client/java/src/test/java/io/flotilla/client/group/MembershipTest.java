package io.flotilla.client.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.GroupSettings;
import io.flotilla.client.transport.BrokerDirectory;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.protocol.time.LeaseClock;
import io.flotilla.protocol.v1.GroupAssignment;
import io.flotilla.protocol.v1.GroupServiceGrpc;
import io.flotilla.protocol.v1.JoinGroupOpen;
import io.flotilla.protocol.v1.JoinGroupOpened;
import io.flotilla.protocol.v1.JoinGroupRequest;
import io.flotilla.protocol.v1.JoinGroupResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MembershipTest {
    private static final Duration SESSION_TIMEOUT =
            Duration.newBuilder().setSeconds(45).build();

    private final AtomicLong sleptMillis = new AtomicLong();
    private final LeaseClock clock = new LeaseClock(
            System::nanoTime, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + sleptMillis.get());
    private final EventLoop loop = new EventLoop("membership-test");
    private final List<JoinGroupOpen> openings = new CopyOnWriteArrayList<>();
    private Server server;
    private Channels channels;
    private Membership membership;

    /** A coordinator that takes everybody in and hears of nobody for a long time. */
    private final class TrustingCoordinator extends GroupServiceGrpc.GroupServiceImplBase {
        @Override
        public StreamObserver<JoinGroupRequest> joinGroup(StreamObserver<JoinGroupResponse> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(JoinGroupRequest request) {
                    if (request.hasOpen()) {
                        openings.add(request.getOpen());
                        responses.onNext(JoinGroupResponse.newBuilder()
                                .setOpened(JoinGroupOpened.newBuilder()
                                        .setMemberEpoch(1)
                                        .setHeartbeatInterval(SESSION_TIMEOUT)
                                        .setSessionTimeout(SESSION_TIMEOUT))
                                .build());
                        responses.onNext(JoinGroupResponse.newBuilder()
                                .setAssignment(GroupAssignment.newBuilder()
                                        .setVersion(1)
                                        .setMemberEpoch(1))
                                .build());
                    }
                }

                @Override
                public void onError(Throwable gone) {}

                @Override
                public void onCompleted() {
                    responses.onCompleted();
                }
            };
        }
    }

    @BeforeEach
    void join() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new TrustingCoordinator())
                .build()
                .start();
        List<BrokerAddress> brokers = List.of(new BrokerAddress("127.0.0.1", server.getPort()));
        ClientSettings settings = ClientSettings.of(brokers);
        channels = new Channels(settings);
        membership = new Membership(
                settings,
                GroupSettings.of("readers", "orders"),
                channels,
                new CoordinatorLocator(new BrokerDirectory(brokers)),
                loop,
                () -> {},
                clock);
        membership.start();
        await().until(() -> membership.polled().assignment().version() == 1);
    }

    @AfterEach
    void leave() {
        membership.abandon();
        loop.close();
        channels.close();
        server.shutdownNow();
    }

    @Test
    void shouldBeAnotherMemberAtTheFirstPollAfterTheMachineHasSleptThroughItsSession() {
        Membership.Snapshot before = membership.polled();

        sleptMillis.addAndGet(40_000);
        assertThat(membership.polled().memberId()).isEqualTo(before.memberId());
        sleptMillis.addAndGet(40_000);

        Membership.Snapshot after = membership.polled();
        assertThat(after.session()).isGreaterThan(before.session());
        assertThat(after.memberId()).isNotEqualTo(before.memberId());
        assertThat(after.assignment().partitions()).isEmpty();
    }

    @Test
    void shouldNameItsExpiredMemberWhenItRejoins() {
        String expired = membership.polled().memberId();

        sleptMillis.addAndGet(80_000);

        await().untilAsserted(() -> assertThat(openings)
                .extracting(JoinGroupOpen::getPreviousMemberId)
                .endsWith(expired));
    }
}
