package io.flotilla.broker.config;

import io.flotilla.protocol.address.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A broker's listeners, as bound or as advertised.
 *
 * @param http for metrics and health checks; empty for none. It is never advertised
 * @param kafka for Kafka clients; empty for none
 * @param https like {@code http}, with TLS and logins
 */
public record Listeners(
        HostPort grpc, HostPort internal, Optional<HostPort> http, Optional<HostPort> kafka, Optional<HostPort> https) {
    private static final Set<String> NAMES = Set.of("GRPC", "INTERNAL", "HTTP", "KAFKA", "HTTPS");
    private static final String FORM =
            "write GRPC://host:port,INTERNAL://host:port and, if wanted, HTTP://host:port and KAFKA://host:port";

    public Listeners {
        if (grpc.equals(internal)) {
            throw new IllegalArgumentException("GRPC and INTERNAL are both " + grpc + "; give each its own port");
        }
        Set<HostPort> taken = new HashSet<>(List.of(grpc, internal));
        take(taken, "HTTP", http);
        take(taken, "KAFKA", kafka);
        take(taken, "HTTPS", https);
    }

    public Listeners(HostPort grpc, HostPort internal, Optional<HostPort> http, Optional<HostPort> kafka) {
        this(grpc, internal, http, kafka, Optional.empty());
    }

    private static void take(Set<HostPort> taken, String name, Optional<HostPort> address) {
        if (address.isPresent() && !taken.add(address.get())) {
            throw new IllegalArgumentException(
                    name + " is " + address.get() + " like another one; give each its own port");
        }
    }

    /** Every address, in the order of the components. */
    List<HostPort> all() {
        return Stream.of(Optional.of(grpc), Optional.of(internal), http, kafka, https)
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * @param text {@code GRPC://host:port,INTERNAL://host:port,HTTP://host:port}, the last one optional
     * @throws IllegalArgumentException saying what is wrong with {@code text}
     */
    static Listeners parse(String text) {
        Map<String, HostPort> found = new HashMap<>();
        for (String part : text.split(",", -1)) {
            String listener = part.strip();
            int separator = listener.indexOf("://");
            if (separator < 0 || !NAMES.contains(listener.substring(0, separator))) {
                throw new IllegalArgumentException("'" + listener + "' is no listener; " + FORM);
            }
            HostPort address = HostPort.parse(listener.substring(separator + 3));
            if (found.put(listener.substring(0, separator), address) != null) {
                throw new IllegalArgumentException("'" + listener + "' repeats a name");
            }
        }
        return new Listeners(
                named(found, "GRPC"),
                named(found, "INTERNAL"),
                Optional.ofNullable(found.get("HTTP")),
                Optional.ofNullable(found.get("KAFKA")),
                Optional.ofNullable(found.get("HTTPS")));
    }

    /**
     * Returns the default advertised listeners: this machine's name replaces a wildcard address, and HTTP is omitted.
     *
     * @throws ConfigException if a name is needed and the machine has none
     */
    Listeners reachable() {
        return new Listeners(reachable(grpc), reachable(internal), Optional.empty(), kafka.map(Listeners::reachable));
    }

    /** Completes these advertised listeners: if KAFKA is bound but not advertised, it gets the advertised gRPC host. */
    Listeners advertisedFor(Listeners bound) {
        return kafka.isPresent()
                ? this
                : new Listeners(
                        grpc, internal, http, bound.kafka.map(address -> new HostPort(grpc.host(), address.port())));
    }

    private static HostPort reachable(HostPort bound) {
        if (!bound.isWildcard()) {
            return bound;
        }
        try {
            return new HostPort(InetAddress.getLocalHost().getCanonicalHostName(), bound.port());
        } catch (UnknownHostException nameless) {
            throw new ConfigException(
                    new ConfigProblem(
                            "this machine's name cannot be resolved (" + nameless.getMessage() + ")",
                            "set advertised.listeners=GRPC://host:port,INTERNAL://host:port"),
                    nameless);
        }
    }

    private static HostPort named(Map<String, HostPort> found, String name) {
        HostPort address = found.get(name);
        if (address == null) {
            throw new IllegalArgumentException("it lacks " + name + "; " + FORM);
        }
        return address;
    }
}
