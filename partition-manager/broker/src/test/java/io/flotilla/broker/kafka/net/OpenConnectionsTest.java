package io.flotilla.broker.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {
    @Test
    void shouldBoundConnectionsInAllAndByAddress() throws UnknownHostException {
        OpenConnections connections = new OpenConnections(20, 2);

        for (int host = 0; host < 100; host++) {
            int accepted = 0;
            for (int attempt = 0; attempt < 20; attempt++) {
                accepted +=
                        !connections.isFull() && connections.open(address(host)).isEmpty() ? 1 : 0;
            }
            assertThat(accepted).isEqualTo(host < 10 ? 2 : 0);
        }

        connections.closed(address(0));
        assertThat(connections.isFull()).isFalse();
        assertThat(connections.open(address(99))).isEmpty();
        assertThat(connections.count()).isEqualTo(20);
    }

    private static InetAddress address(int host) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host});
    }
}
