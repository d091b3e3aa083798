package io.flotilla.protocol.address;

/**
 * A server's listening or advertised address.
 *
 * @param host a host name or IP address; brackets around an IPv6 address are removed
 * @param port 1 to 65535
 */
public record HostPort(String host, int port) {
    private static final int PORT_MAX = 65_535;
    private static final String SCHEME_END = "://";

    /** Characters that occur in lists, URLs, seeds and quoted text, but never in a host. */
    private static final String NO_PART_OF_A_HOST = "/,;@\"'";

    public HostPort {
        host = withoutBrackets(host);
        if (host.isEmpty() || host.chars().anyMatch(c -> c <= ' ' || NO_PART_OF_A_HOST.indexOf(c) >= 0)) {
            throw new IllegalArgumentException(
                    "'" + host + "' is not a host name; write host:port, as in broker-1:9094");
        }
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException(
                    "port " + port + " of host " + host + " is outside [1, " + PORT_MAX + "]");
        }
    }

    /**
     * Parses {@code host:port} or {@code [ipv6]:port}, with or without blanks around it.
     *
     * @throws IllegalArgumentException saying what is wrong with {@code text}, and what to write
     */
    public static HostPort parse(String text) {
        String address = checked(text);
        if (portSeparator(address) < 0) {
            throw new IllegalArgumentException("'" + address + "' names no port; write " + address + ":port");
        }
        return split(address);
    }

    /**
     * Like {@link #parse(String)}, but the port is optional.
     *
     * @param defaultPort the port of an address without one
     * @throws IllegalArgumentException saying what is wrong with {@code text}, and what to write
     */
    public static HostPort parse(String text, int defaultPort) {
        String address = checked(text);
        return portSeparator(address) < 0 ? new HostPort(address, defaultPort) : split(address);
    }

    /** Rejects common copy-and-paste mistakes, with a message that shows the correct form. */
    private static String checked(String text) {
        String address = text.strip();
        if (address.isEmpty()) {
            throw new IllegalArgumentException("an address is empty; write host:port");
        }
        int scheme = address.indexOf(SCHEME_END);
        if (scheme >= 0) {
            String behind = address.substring(scheme + SCHEME_END.length());
            int path = behind.indexOf('/');
            throw new IllegalArgumentException("'" + address + "' is a URL; write "
                    + (path < 0 ? behind : behind.substring(0, path)) + ", without '"
                    + address.substring(0, scheme + SCHEME_END.length()) + "'");
        }
        if (address.chars().anyMatch(c -> c <= ' ' || c == ';')) {
            throw new IllegalArgumentException("'" + address + "' is not an address; separate several by commas");
        }
        if (!address.startsWith("[") && address.indexOf(':') != address.lastIndexOf(':')) {
            throw new IllegalArgumentException("'" + address + "': put an IPv6 address in brackets, as in [::1]:9094");
        }
        return address;
    }

    /** Returns the index of the colon before the port; negative if there is none. */
    private static int portSeparator(String address) {
        return address.endsWith("]") ? -1 : address.lastIndexOf(':');
    }

    private static HostPort split(String address) {
        int colon = portSeparator(address);
        String host = address.substring(0, colon);
        if (host.startsWith("[") && !host.endsWith("]")) {
            throw new IllegalArgumentException(
                    "'" + address + "' lacks the bracket after the IPv6 address; write it as in [::1]:9094");
        }
        try {
            return new HostPort(host, Integer.parseInt(address.substring(colon + 1)));
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("'" + address + "' does not end in a port number", notANumber);
        }
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns whether this is a wildcard address, which cannot be advertised to others. */
    public boolean isWildcard() {
        return host.equals("0.0.0.0") || host.equals("::") || host.equals("*");
    }

    /** Returns the form that {@link #parse(String)} accepts. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
