package io.flotilla.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.internal.v1.GetBrokerStateRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.fault.Fault;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Target;
import io.flotilla.client.Admin;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
final class DegradedNetworkTest {
    private static final Duration PATIENCE = Duration.ofSeconds(45);
    private static final int HEAP_MIB = 192;

    /** With these election timeouts, the delay itself causes no election. */
    private static final Map<String, String> SETTINGS = Map.of(
            "raft.election.timeout.min.ms",
            "2500",
            "raft.election.timeout.max.ms",
            "3500",
            "leader.return.delay.ms",
            "0");

    private static final FaultSpec DELAY = new FaultSpec(
            FaultId.SLOW_LINK, Target.of(Target.Role.CONTROLLER), new TreeMap<>(Map.of("delay.ms", "1000")));

    private static final FaultSpec RESETS =
            new FaultSpec(FaultId.RESET, Target.of(Target.Role.CONTROLLER), new TreeMap<>(Map.of("clients", "false")));

    @Test
    @Timeout(180)
    void shouldLeadNothingWhileItsLinksAreSlow(@TempDir Path directory) throws IOException {
        assertLeadsNothingDuring(DELAY, "a round trip", directory);
    }

    @Test
    @Timeout(180)
    void shouldLeadNothingWhileItsConnectionsAreReset(@TempDir Path directory) throws IOException {
        assertLeadsNothingDuring(RESETS, "keep breaking", directory);
    }

    private static void assertLeadsNothingDuring(FaultSpec spec, String observation, Path directory)
            throws IOException {
        try (LocalBackend backend = LocalBackend.open(new LocalSettings(3, directory, HEAP_MIB, SETTINGS, List.of()));
                FlotillaClient client = FlotillaClient.connect(backend.bootstrap())) {
            Admin admin = client.admin();
            admin.createTopic(NewTopic.of("orders", 3, 3));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(leaders(admin)).containsOnly(1, 2, 3));

            Fault fault = backend.fault(spec, 1);
            int target = fault.arm().get(0);
            BrokerAddress address = BrokerAddress.parse(backend.address(target));

            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(admin.brokerReport(address, false).alarms())
                        .singleElement()
                        .satisfies(alarm -> {
                            assertThat(alarm.kind()).isEqualTo("network_degraded");
                            assertThat(alarm.message()).contains(observation);
                        });
                assertThat(leaders(admin)).doesNotContain(0, target);
            });
            assertThat(acceptsLeadership(admin, backend.address(target))).isFalse();
            assertThat(acceptsLeadership(admin, backend.address(target % 3 + 1)))
                    .isTrue();

            fault.disarm();

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(leaders(admin)).containsOnly(1, 2, 3));
        }
    }

    private static boolean acceptsLeadership(Admin admin, String address) {
        GetBrokerStateRequest request = GetBrokerStateRequest.newBuilder()
                .setClusterId(admin.describeCluster().clusterId())
                .build();
        ManagedChannel broker =
                ManagedChannelBuilder.forTarget(address).usePlaintext().build();
        try {
            return InternalServiceGrpc.newBlockingStub(broker)
                    .getBrokerState(request)
                    .getAcceptsLeadership();
        } finally {
            broker.shutdownNow();
        }
    }

    /** Returns the leaders of the metadata and the partitions, with 0 for none. */
    private static List<Integer> leaders(Admin admin) {
        return Stream.concat(
                        Stream.of(admin.describeCluster().metadataLeaderBrokerId()),
                        admin.describeTopic("orders").partitions().stream()
                                .map(partition -> partition.leaderBrokerId()))
                .map(leader -> leader.orElse(0))
                .toList();
    }
}
