package io.flotilla.broker.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PeerProbeTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void shouldCountOnlyTheBrokersThatListen() throws IOException {
        try (ServerSocket listening = new ServerSocket(0, 1, LOOPBACK);
                ServerSocket stopped = new ServerSocket(0, 1, LOOPBACK)) {
            Map<Integer, Endpoint> ports = Map.of(1, endpoint(stopped), 2, endpoint(listening));
            stopped.close();

            assertThat(PeerProbe.running(ports, Duration.ofMillis(10))).containsExactly(2);
        }
    }

    @Test
    void shouldNotCountABrokerThatExitsWhileAnotherIsProbed() throws IOException {
        try (ServerSocket first = new ServerSocket(0, 1, LOOPBACK);
                ServerSocket second = new ServerSocket(0, 1, LOOPBACK)) {
            Map<Integer, Endpoint> ports = Map.of(1, endpoint(first), 2, endpoint(second));
            CompletableFuture<Set<Integer>> running =
                    CompletableFuture.supplyAsync(() -> PeerProbe.running(ports, Duration.ofSeconds(30)));

            try (Socket toFirst = first.accept();
                    Socket toSecond = second.accept()) {
                toFirst.shutdownOutput();
                toSecond.shutdownOutput();

                assertThat(running.join()).isEmpty();
            }
        }
    }

    private static Endpoint endpoint(ServerSocket broker) {
        return new Endpoint(LOOPBACK.getHostAddress(), broker.getLocalPort());
    }
}
