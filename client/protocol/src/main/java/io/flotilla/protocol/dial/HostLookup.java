package io.flotilla.protocol.dial;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Resolves a host name. Callers should try all addresses, because the first may be down or have no route for its
 * address family.
 */
@FunctionalInterface
public interface HostLookup {
    /** The system's resolver. */
    HostLookup SYSTEM = InetAddress::getAllByName;

    /** Returns at least one address, in the order in which to try them. */
    InetAddress[] all(String host) throws UnknownHostException;
}
