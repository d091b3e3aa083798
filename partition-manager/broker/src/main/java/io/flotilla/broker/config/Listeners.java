package io.flotilla.broker.config;

import io.flotilla.broker.config.listener.ClientListener;
import io.flotilla.broker.config.listener.ListenerProtocol;
import io.flotilla.protocol.address.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A broker's listeners, as bound or as advertised.
 *
 * @param http for metrics and health checks; empty for none. It is never advertised
 * @param kafkaListeners for Kafka clients; the one named KAFKA comes first
 * @param https like {@code http}, with TLS and logins
 */
public record Listeners(
        HostPort grpc,
        HostPort internal,
        Optional<HostPort> http,
        List<ClientListener> kafkaListeners,
        Optional<HostPort> https) {
    static final String KAFKA = ClientListener.DEFAULT_NAME;

    /** The listeners that do not speak Kafka's protocol. */
    static final Set<String> OWN_NAMES = Set.of("GRPC", "INTERNAL", "HTTP", "HTTPS");

    /** Every broker keeps every other broker's addresses in memory. */
    static final int KAFKA_LISTENERS_MAX = 16;

    private static final String FORM =
            "write GRPC://host:port,INTERNAL://host:port and, if wanted, HTTP://host:port and KAFKA://host:port";

    public Listeners {
        kafkaListeners = List.copyOf(kafkaListeners);
        if (kafkaListeners.size() > KAFKA_LISTENERS_MAX) {
            throw new IllegalArgumentException(
                    "it has " + kafkaListeners.size() + " Kafka listeners; keep at most " + KAFKA_LISTENERS_MAX);
        }
        if (grpc.equals(internal)) {
            throw new IllegalArgumentException("GRPC and INTERNAL are both " + grpc + "; give each its own port");
        }
        Set<HostPort> taken = new HashSet<>(List.of(grpc, internal));
        take(taken, "HTTP", http);
        kafkaListeners.forEach(listener -> take(taken, listener.name(), Optional.of(listener.address())));
        take(taken, "HTTPS", https);
    }

    private static void take(Set<HostPort> taken, String name, Optional<HostPort> address) {
        if (address.isPresent() && !taken.add(address.get())) {
            throw new IllegalArgumentException(
                    name + " is " + address.get() + ", which another listener also uses; give each its own port");
        }
    }

    /** Returns the address of the first Kafka listener; empty if there is none. */
    public Optional<HostPort> kafka() {
        return kafkaListeners.stream().findFirst().map(ClientListener::address);
    }

    Optional<ClientListener> kafka(String name) {
        return kafkaListeners.stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst();
    }

    /** Every address, in the order of the components. */
    List<HostPort> all() {
        return Stream.of(
                        Stream.of(grpc, internal),
                        http.stream(),
                        kafkaListeners.stream().map(ClientListener::address),
                        https.stream())
                .flatMap(addresses -> addresses)
                .toList();
    }

    /**
     * @param text {@code GRPC://host:port,INTERNAL://host:port}, and further listeners in the same form
     * @param protocols the security protocols by listener name, as {@link KafkaListenerEntry#protocols} returns them
     * @throws IllegalArgumentException saying what is wrong with {@code text}
     */
    static Listeners parse(String text, Map<String, String> protocols) {
        Map<String, HostPort> own = new HashMap<>();
        List<ClientListener> kafka = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (String part : text.split(",", -1)) {
            String listener = part.strip();
            int separator = listener.indexOf("://");
            String name = listener.substring(0, Math.max(0, separator)).toUpperCase(Locale.ROOT);
            String protocol = protocols.getOrDefault(name, "PLAINTEXT");
            if (separator <= 0 || !(OWN_NAMES.contains(name) || name.equals(KAFKA) || protocols.containsKey(name))) {
                throw new IllegalArgumentException("'" + listener + "' is not a listener; " + FORM
                        + ", and name any further Kafka listener in listener.security.protocol.map");
            }
            if (!names.add(name)) {
                throw new IllegalArgumentException("'" + listener + "' repeats a name");
            }
            String address = listener.substring(separator + 3);
            if (OWN_NAMES.contains(name)) {
                own.put(name, HostPort.parse(address));
            } else {
                // Kafka writes the wildcard address as an empty host.
                HostPort parsed = HostPort.parse(address.matches(":\\d+") ? "0.0.0.0" + address : address);
                kafka.add(
                        name.equals(KAFKA) ? 0 : kafka.size(),
                        new ClientListener(name, parsed, ListenerProtocol.named(protocol)));
            }
        }
        return new Listeners(
                named(own, "GRPC"),
                named(own, "INTERNAL"),
                Optional.ofNullable(own.get("HTTP")),
                kafka,
                Optional.ofNullable(own.get("HTTPS")));
    }

    /**
     * Returns the default advertised listeners: this machine's name replaces a wildcard address, and HTTP is omitted.
     *
     * @throws ConfigException if a name is needed and the machine has none
     */
    Listeners reachable() {
        return new Listeners(
                reachable(grpc),
                reachable(internal),
                Optional.empty(),
                kafkaListeners.stream()
                        .map(listener -> listener.at(reachable(listener.address())))
                        .toList(),
                Optional.empty());
    }

    /**
     * Completes these advertised listeners, so that they have the names, order and protocols of the bound ones. A Kafka listener
     * that is not advertised gets the advertised gRPC host, unless it is a further one that binds a specific address.
     *
     * @throws IllegalArgumentException if a listener is advertised but not bound
     */
    Listeners advertisedFor(Listeners bound) {
        Map<String, HostPort> listed = new HashMap<>();
        for (ClientListener shown : kafkaListeners) {
            // KAFKA and PLAINTEXT both name the first listener, since a conversion from Kafka's form may have renamed
            // it.
            ClientListener meant = bound.kafka(shown.name())
                    .or(() -> bound.kafkaListeners.stream()
                            .findFirst()
                            .filter(first -> shown.name().equals(KAFKA)
                                    || (first.name().equals(KAFKA)
                                            && shown.name().equals("PLAINTEXT"))))
                    .orElseThrow(() -> new IllegalArgumentException(
                            "'listeners' opens no port named " + shown.name() + "; add it there, or leave it out"));
            if (listed.put(meant.name(), shown.address()) != null) {
                throw new IllegalArgumentException("it has two addresses for " + meant.name() + "; keep one");
            }
        }
        List<ClientListener> completed = new ArrayList<>();
        for (ClientListener listener : bound.kafkaListeners) {
            HostPort address = listener.address();
            HostPort unlisted =
                    completed.isEmpty() || address.isWildcard() ? new HostPort(grpc.host(), address.port()) : address;
            completed.add(listener.at(listed.getOrDefault(listener.name(), unlisted)));
        }
        return new Listeners(grpc, internal, http, completed, https);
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
