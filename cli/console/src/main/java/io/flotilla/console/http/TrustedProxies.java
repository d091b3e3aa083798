package io.flotilla.console.http;

import com.google.common.collect.Lists;
import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.List;

/** The proxies whose {@code X-Forwarded-For} header is believed. */
public final class TrustedProxies {
    public static final TrustedProxies NONE = new TrustedProxies(List.of());

    private final List<Network> networks;

    private record Network(InetAddress address, int prefixBits) {
        boolean contains(InetAddress other) {
            int hostBits = Byte.SIZE * address.getAddress().length - prefixBits;
            return other.getAddress().length == address.getAddress().length
                    && InetAddresses.toBigInteger(other)
                                    .xor(InetAddresses.toBigInteger(address))
                                    .bitLength()
                            <= hostBits;
        }
    }

    private TrustedProxies(List<Network> networks) {
        this.networks = networks;
    }

    /**
     * @param texts IP addresses, or networks such as {@code 10.0.0.0/8}
     * @throws IllegalArgumentException naming a malformed one
     */
    public static TrustedProxies parse(List<String> texts) {
        return new TrustedProxies(texts.stream().map(TrustedProxies::network).toList());
    }

    private static Network network(String text) {
        String[] parts = text.strip().split("/", 2);
        if (InetAddresses.isInetAddress(parts[0]) && (parts.length == 1 || parts[1].matches("\\d{1,3}"))) {
            InetAddress address = InetAddresses.forString(parts[0]);
            int bitsMax = Byte.SIZE * address.getAddress().length;
            int bits = parts.length == 1 ? bitsMax : Integer.parseInt(parts[1]);
            if (bits <= bitsMax) {
                return new Network(address, bits);
            }
        }
        throw new IllegalArgumentException(
                "--trusted-proxy " + text + " is not an IP address, or a network such as 10.0.0.0/8");
    }

    /**
     * Returns the browser's address. Each proxy appends the address that it sees, so that is the last one that is not a trusted proxy.
     * Those before it are the browser's own claims.
     *
     * @param forwarded the values of the header
     */
    InetAddress browserOf(InetAddress caller, List<String> forwarded) {
        InetAddress address = caller;
        for (String hop : Lists.reverse(List.of(String.join(",", forwarded).split(",", -1)))) {
            if (!isTrusted(address) || !InetAddresses.isInetAddress(hop.strip())) {
                break;
            }
            address = InetAddresses.forString(hop.strip());
        }
        return address;
    }

    private boolean isTrusted(InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }
}
