package io.flotilla.broker.config;

import io.flotilla.broker.access.SecurityMode;
import io.flotilla.protocol.address.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Thrown if a new broker would be open to other machines and the operator has not set {@code security}. */
public final class InsecureListenerException extends ConfigException {
    private static final long serialVersionUID = 1L;

    private static final String REMEDY = "set security=required with the files that `flotilla cert create` makes; or"
            + " security=off on a network that you trust; or bind 127.0.0.1 in 'listeners'";

    private InsecureListenerException(String why) {
        super(why, REMEDY);
    }

    /**
     * Checks whether a broker may start with these listeners.
     *
     * @param hasCluster whether its data directory belongs to a cluster; such a broker starts, so that an upgrade stops nobody
     * @return a warning for the operator
     * @throws InsecureListenerException if it must not start
     */
    public static Optional<String> check(BrokerConfig config, boolean hasCluster) {
        if (config.security().mode() == SecurityMode.OPTIONAL) {
            return Optional.of(
                    "security=optional: whoever reaches this broker may still read, write and delete"
                            + " everything; set security=required once `flotilla client list --insecure --since TIME` succeeds");
        }
        if (config.security().mode() == SecurityMode.REQUIRED) {
            return Optional.empty();
        }
        List<HostPort> open = config.listeners().all().stream()
                .filter(address -> !isLoopback(address))
                .toList();
        String why = "whoever reaches " + (open.isEmpty() ? "this broker" : open.toString())
                + " may read, write and delete everything";
        if (config.security().explicit()) {
            return Optional.of("security=off: " + why);
        }
        if (open.isEmpty()) {
            return Optional.empty();
        }
        if (hasCluster) {
            return Optional.of("'security' is not set, so " + why + "; " + REMEDY);
        }
        throw new InsecureListenerException("'security' is not set, and " + why);
    }

    /** Returns whether only this machine can reach an address. An unresolvable name passes, and fails later when it is bound. */
    public static boolean isLoopback(HostPort address) {
        if (address.isWildcard()) {
            return false;
        }
        try {
            return Arrays.stream(InetAddress.getAllByName(address.host())).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException nowhere) {
            return true;
        }
    }
}
