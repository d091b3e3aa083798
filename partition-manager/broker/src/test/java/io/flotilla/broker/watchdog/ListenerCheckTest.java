package io.flotilla.broker.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.ports.FreePorts;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ListenerCheckTest {
    @Test
    void shouldAlarmOnlyAfterASocketHasListenedAndClosedAlthoughItsConnectionsRemain() throws IOException {
        int port = FreePorts.ofProcess().find(1, Set.of()).get(0);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        ListenerCheck check = new ListenerCheck("KAFKA", new HostPort(loopback.getHostAddress(), port));
        assertThat(duringATimeout(check)).isEmpty();

        try (Socket client = new Socket()) {
            Socket accepted;
            try (ServerSocket listener = new ServerSocket(port, 1, loopback)) {
                client.connect(listener.getLocalSocketAddress());
                accepted = listener.accept();
                assertThat(duringATimeout(check)).isEmpty();
            }

            try (accepted) {
                assertThat(duringATimeout(check))
                        .singleElement()
                        .asString()
                        .contains("KAFKA listener no longer listens", ":" + port);
            }
        }
    }

    private static List<Symptom> duringATimeout(ListenerCheck check) {
        return Stream.generate(check::check)
                .limit(ListenerCheck.CLOSED_ROUNDS_MAX)
                .flatMap(List::stream)
                .toList();
    }
}
