package io.flotilla.client;

import io.flotilla.protocol.address.HostPort;
import java.util.ArrayList;
import java.util.List;

/**
 * The address of a broker's gRPC listener.
 *
 * @param host a host name or IP address; brackets around an IPv6 address are removed
 * @param port 1 to 65535
 */
public record BrokerAddress(String host, int port) {
    /** The port that is used if an address has none. */
    public static final int DEFAULT_PORT = 9094;

    /** @throws IllegalArgumentException if the host name or port is invalid */
    public BrokerAddress {
        host = new HostPort(host, port).host();
    }

    /**
     * Parses {@code host}, {@code host:port} or {@code [ipv6]:port}.
     *
     * @throws IllegalArgumentException if the text has none of these forms; the message shows the expected form
     */
    public static BrokerAddress parse(String text) {
        HostPort address = HostPort.parse(text, DEFAULT_PORT);
        return new BrokerAddress(address.host(), address.port());
    }

    /**
     * Parses addresses separated by commas, with or without spaces around them.
     *
     * @throws IllegalArgumentException if one of them is malformed, or if there is none
     */
    public static List<BrokerAddress> parseList(String text) {
        List<BrokerAddress> addresses = new ArrayList<>();
        for (String part : text.split(",")) {
            if (!part.isBlank()) {
                addresses.add(parse(part));
            }
        }
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no broker address in '" + text + "': name at least one as host:port");
        }
        return List.copyOf(addresses);
    }

    @Override
    public String toString() {
        return new HostPort(host, port).toString();
    }
}
