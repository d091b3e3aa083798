package io.flotilla.broker.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.internal.v1.GetBrokerStateRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.protocol.v1.ClusterServiceGrpc;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
final class StartingBrokerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(50);

    @Test
    void shouldAcceptLeadershipsOnlyOnceItServesClients() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.startTemporary(3, Map.of())) {
            ManagedChannel first = ManagedChannelBuilder.forTarget(
                            cluster.brokers().get(0).grpc().toString())
                    .usePlaintext()
                    .build();
            try {
                Callable<Boolean> accepts = acceptsLeadership(first);
                cluster.brokers().forEach(broker -> cluster.kill(broker.nodeId()));

                FutureTask<Broker> start = new FutureTask<>(() -> cluster.restart(1));
                new Thread(start).start();
                boolean withoutQuorum = await().atMost(PATIENCE)
                        .ignoreException(StatusRuntimeException.class)
                        .until(accepts, anyResponse -> true);
                cluster.restart(2);
                start.get();

                assertThat(withoutQuorum).isFalse();
                assertThat(accepts.call()).isTrue();
            } finally {
                first.shutdownNow();
            }
        }
    }

    private static Callable<Boolean> acceptsLeadership(ManagedChannel broker) {
        GetBrokerStateRequest request = GetBrokerStateRequest.newBuilder()
                .setClusterId(ClusterServiceGrpc.newBlockingStub(broker)
                        .describeCluster(DescribeClusterRequest.getDefaultInstance())
                        .getClusterId())
                .build();
        return () -> InternalServiceGrpc.newBlockingStub(broker)
                .getBrokerState(request)
                .getAcceptsLeadership();
    }
}
