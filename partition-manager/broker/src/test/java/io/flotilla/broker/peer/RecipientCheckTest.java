package io.flotilla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.internal.v1.IdentifyRequest;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.network.BrokerNetwork;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecipientCheckTest {
    @Test
    void shouldServeOnlyCallsThatAreMeantForThisBrokerOfThisCluster(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0))) {
            ManagedChannel channel = BrokerNetwork.PLAIN
                    .channelTo(cluster.brokers().get(0).grpc())
                    .usePlaintext()
                    .build();
            try {
                String own = identify(channel).getMembership().getClusterId();

                assertThat(identify(RecipientCheck.addressedTo(1, own, channel)).getNodeId())
                        .isEqualTo(1);
                assertThatThrownBy(() -> identify(RecipientCheck.addressedTo(2, own, channel)))
                        .hasMessageContainingAll("UNAVAILABLE", "1@" + own);
                assertThatThrownBy(() -> identify(RecipientCheck.addressedTo(1, "other", channel)))
                        .hasMessageContainingAll("UNAVAILABLE", "1@" + own);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static IdentifyResponse identify(Channel channel) {
        return InternalServiceGrpc.newBlockingStub(channel).identify(IdentifyRequest.getDefaultInstance());
    }
}
