package io.flotilla.broker.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.config.listener.ClientListener;
import io.flotilla.broker.config.listener.KafkaLimits;
import io.flotilla.broker.config.listener.ListenerProtocol;
import io.flotilla.broker.config.listener.SaslSettings;
import io.flotilla.broker.config.listener.SecuritySettings;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.WireKafka;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.ports.FreePorts;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsRequestData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The limits on connections hold for two listeners together. */
class AcceptorTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int BYTES = 1 << 20;

    private final List<Integer> ports;
    private final BrokerMetrics metrics = BrokerMetrics.open();
    private final Security security;
    private final List<Socket> clients = new ArrayList<>();

    AcceptorTest() throws IOException {
        ports = FreePorts.ofProcess().find(2, Set.of());
        security = Security.open(SecuritySettings.DEFAULT, 1, Optional::empty);
    }

    @AfterEach
    void close() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        security.close();
        metrics.close();
    }

    private SocketServer open(int connectionsMax, int perAddressMax) throws IOException {
        List<ClientListener> listeners = ports.stream()
                .map(port -> new ClientListener("L" + port, new HostPort("127.0.0.1", port), ListenerProtocol.DETECTED))
                .toList();
        SocketServer server = SocketServer.reserve(
                listeners,
                new KafkaLimits(BYTES, 1, connectionsMax, perAddressMax, Duration.ZERO, BYTES, BYTES, 0),
                SaslSettings.DEFAULT,
                new ByteBudget(BYTES),
                new ByteBudget(BYTES),
                Runnable::run,
                security);
        for (ClientListener listener : listeners) {
            server.open(listener, new Handlers(metrics.clients()));
        }
        return server;
    }

    private Socket connect(int listener) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), ports.get(listener));
        client.setSoTimeout(Math.toIntExact(PATIENCE.toMillis()));
        clients.add(client);
        return client;
    }

    private List<Socket> served() throws IOException {
        List<Socket> served = new ArrayList<>();
        for (Socket client : clients) {
            if (client.getInputStream().available() > 0) {
                served.add(client);
            }
        }
        return served;
    }

    @Test
    void shouldServeTenTimesTheLimitOfConnectionsInTurn() throws IOException {
        try (SocketServer server = open(4, Integer.MAX_VALUE)) {
            for (int i = 0; i < 40; i++) {
                connect(i % 2).getOutputStream().write(WireKafka.frame(new ApiVersionsRequestData(), 0, false, i));
            }

            while (!clients.isEmpty()) {
                List<Socket> served = await().atMost(PATIENCE)
                        .pollInterval(Duration.ofMillis(10))
                        .until(this::served, some -> some.size() >= 4);

                assertThat(served).hasSize(4);
                assertThat(server.connections()).isEqualTo(4);
                for (Socket client : served) {
                    clients.remove(client);
                    client.close();
                }
            }
        }
    }

    @Test
    void shouldCloseAConnectionBeyondTheLimitOfItsAddress() throws IOException {
        try (SocketServer server = open(100, 1)) {
            connect(0);
            await().atMost(PATIENCE).until(() -> server.connections() == 1);

            assertThat(connect(1).getInputStream().read()).isNegative();
        }
    }
}
