package io.flotilla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.internal.v1.IdentifyRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.dial.OtherServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeerClientTest {
    /** Such as the HTTP port of a broker in `cluster.seeds`. */
    @Test
    void shouldTellAServerThatIsNoneOfGrpcFromOneThatIsAway(@TempDir Path directory) throws IOException {
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.start();
        HostPort other = new HostPort("127.0.0.1", http.getAddress().getPort());
        try (Socket notListening = new Socket();
                DataDirectory data = DataDirectory.open(directory, 1);
                PeerClient links = new PeerClient(
                        BrokerConfig.of(Map.of(
                                "node.id",
                                "1",
                                "data.dir",
                                directory.toString(),
                                "cluster.seeds",
                                "2@" + other,
                                "listeners",
                                "GRPC://127.0.0.1:1,INTERNAL://127.0.0.1:2")),
                        data,
                        Runnable::run,
                        BrokerNetwork.PLAIN,
                        (channel, address) -> channel.usePlaintext())) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            HostPort absent = new HostPort("127.0.0.1", notListening.getLocalPort());

            assertThat(OtherServer.isBehind(failureOfCall(links, other))).isTrue();
            assertThat(OtherServer.isBehind(failureOfCall(links, absent))).isFalse();
        } finally {
            http.stop(0);
        }
    }

    private static Throwable failureOfCall(PeerClient client, HostPort address) {
        return catchThrowable(client.call(
                address,
                PeerClient.SHORT_DEADLINE,
                InternalServiceGrpc.getIdentifyMethod(),
                IdentifyRequest.getDefaultInstance())::join);
    }
}
