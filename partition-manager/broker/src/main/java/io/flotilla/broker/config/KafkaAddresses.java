package io.flotilla.broker.config;

import io.flotilla.broker.config.listener.ClientListener;
import io.flotilla.protocol.address.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts the addresses in a Kafka configuration into Flotilla's. Kafka clients keep their listeners, and the gRPC and Raft
 * ports are added on the host of the inter-broker listener. Every conversion is logged, because the cluster forms from the result.
 */
final class KafkaAddresses {
    private static final int GRPC_PORT = 9094;

    /** How far the gRPC and Raft ports move if a Kafka listener has one of them. */
    private static final int PORT_STEP = 100;

    private final Map<ConfigKey, Setting> settings;
    private final Map<String, Setting> kafka;
    private final KafkaVariables variables;
    private final List<String> notes;
    private final Optional<KafkaSeeds> seeds;

    /** The names that the converted listeners have in Kafka's configuration. */
    private final Map<String, String> originalNames = new HashMap<>();

    private KafkaAddresses(
            Map<ConfigKey, Setting> settings,
            Map<String, Setting> kafka,
            KafkaVariables variables,
            List<String> notes) {
        this.settings = settings;
        this.kafka = kafka;
        this.variables = variables;
        this.notes = notes;
        this.seeds = KafkaSeeds.of(settings, kafka);
    }

    /**
     * @param settings receives the settings derived from {@code kafka}
     * @param kafka settings that only Kafka has, by name
     * @param notes receives messages for the operator
     */
    static void convert(
            Map<ConfigKey, Setting> settings,
            Map<String, Setting> kafka,
            KafkaVariables variables,
            List<String> notes) {
        KafkaAddresses addresses = new KafkaAddresses(settings, kafka, variables, notes);
        addresses.convertListeners();
        addresses.listeners(BrokerKeys.LISTENERS).ifPresent(bound -> {
            addresses.convertAdvertised(bound);
            addresses.seeds.ifPresent(derived -> addresses.deriveSeeds(derived, bound));
        });
    }

    private void convertListeners() {
        Setting written = listenersWritten();
        Optional<List<KafkaListenerEntry>> entries = entriesOf(written);
        if (written == null || entries.isEmpty()) {
            return;
        }
        int grpcPort = grpcPort(entries.get());
        List<KafkaListenerEntry> opened = new ArrayList<>();
        for (KafkaListenerEntry entry : entries.get()) {
            if (opened.isEmpty() || !occupies(entry, grpcPort)) {
                opened.add(entry);
            } else {
                notes.add("not opened: " + entry.name() + ", since GRPC and INTERNAL have the ports " + grpcPort
                        + " and " + (grpcPort + 1) + "; give it another port, or name other ports in cluster.seeds"
                        + " before the cluster is formed");
            }
        }
        StringJoiner converted =
                ownListeners(opened.isEmpty() ? "0.0.0.0" : boundHost(opened.get(0)), grpcPort, grpcPort + 1);
        for (KafkaListenerEntry entry : opened) {
            converted.add(rename(entry, opened) + "://" + boundHost(entry) + ":" + entry.port());
        }
        variables.httpListeners().forEach(converted::add);
        settings.put(
                BrokerKeys.LISTENERS,
                new Setting("listeners", converted.toString(), "from " + written.value() + ", " + written.origin()));
        notes.add("listeners are " + converted + " instead of " + written.value() + " (" + written.origin()
                + "): Kafka clients connect to "
                + (originalNames.containsKey(Listeners.KAFKA) && opened.size() == 1 ? "KAFKA" : "their own listeners")
                + ", Flotilla clients to GRPC");
    }

    /** Kafka listens on port 9092 by default, which cannot serve several advertised listeners. */
    private @Nullable Setting listenersWritten() {
        Setting written = settings.get(BrokerKeys.LISTENERS);
        Setting advertised = settings.get(BrokerKeys.ADVERTISED_LISTENERS);
        Optional<List<KafkaListenerEntry>> shown = entriesOf(advertised);
        if (written != null || advertised == null || shown.isEmpty()) {
            return written;
        }
        return shown.get().size() > 1
                ? new Setting("listeners", KafkaListenerEntry.boundFor(advertised.value()), "the advertised ports")
                : new Setting("listeners", "PLAINTEXT://:9092", "Kafka's default");
    }

    /**
     * Chooses the gRPC port; the Raft port is the next one. Both are part of the cluster's data and of the other brokers' seeds,
     * so they give way to a further Kafka listener only if nothing depends on them yet.
     */
    private int grpcPort(List<KafkaListenerEntry> entries) {
        Optional<Integer> ofSeed = ownSeedPort();
        if (ofSeed.isPresent()) {
            return ofSeed.get();
        }
        // The brokers of one Compose file often differ in their Kafka ports, and 9094 is a common one.
        boolean moves = (!entries.isEmpty() && occupies(entries.get(0), GRPC_PORT))
                || (variables.areUsed() && seeds.filter(KafkaSeeds::isOfSeveral).isPresent());
        int port = moves ? GRPC_PORT + PORT_STEP : GRPC_PORT;
        Setting directory = settings.get(BrokerKeys.DATA_DIR);
        if (seeds.filter(KafkaSeeds::isAlone).isEmpty()
                || (directory != null && DataPath.hasVoterAt(directory.value(), port + 1))) {
            return port;
        }
        while (isOccupied(entries, port)) {
            port += PORT_STEP;
        }
        return port;
    }

    /** Empty if the advertised address is given apart from the bound one, since the seeds then do not name the bound port. */
    private Optional<Integer> ownSeedPort() {
        Setting node = settings.get(BrokerKeys.NODE_ID);
        if (node == null || listeners(BrokerKeys.ADVERTISED_LISTENERS).isPresent()) {
            return Optional.empty();
        }
        return parsed(BrokerKeys.SEEDS, text -> SeedList.parse(text).find(Integer.parseInt(node.value())))
                .flatMap(seed -> seed)
                .map(seed -> seed.grpc().port());
    }

    private static boolean isOccupied(List<KafkaListenerEntry> entries, int grpcPort) {
        return entries.stream().anyMatch(entry -> occupies(entry, grpcPort));
    }

    private static boolean occupies(KafkaListenerEntry entry, int grpcPort) {
        return entry.port() == grpcPort || entry.port() == grpcPort + 1;
    }

    private static String boundHost(KafkaListenerEntry entry) {
        return entry.host().isEmpty() ? "0.0.0.0" : entry.host();
    }

    /** A single PLAINTEXT listener becomes KAFKA. A name with another meaning here, mostly INTERNAL, gets a prefix. */
    private String rename(KafkaListenerEntry entry, List<KafkaListenerEntry> opened) {
        String name = entry.name();
        if (opened.size() == 1 && entry.protocol().equals(KafkaListenerEntry.PLAINTEXT)) {
            name = Listeners.KAFKA;
        } else if (Listeners.OWN_NAMES.contains(name) || (name.equals(Listeners.KAFKA) && opened.indexOf(entry) > 0)) {
            name = Listeners.KAFKA + "_" + name;
        }
        originalNames.put(name, entry.name());
        String mapped =
                protocols().getOrDefault(name, name.equals(Listeners.KAFKA) ? KafkaListenerEntry.PLAINTEXT : "");
        Setting map = settings.get(BrokerKeys.PROTOCOL_MAP);
        if (map != null && !mapped.equals(entry.protocol())) {
            settings.put(BrokerKeys.PROTOCOL_MAP, map.with(map.value() + "," + name + ":" + entry.protocol()));
        }
        return name;
    }

    /** Advertises the addresses that Kafka would advertise for the opened listeners. */
    private void convertAdvertised(Listeners bound) {
        Setting written = settings.get(BrokerKeys.ADVERTISED_LISTENERS);
        Optional<List<KafkaListenerEntry>> entries = entriesOf(written);
        if (written == null || entries.isEmpty()) {
            return;
        }
        List<ClientListener> opened = bound.kafkaListeners();
        Optional<KafkaListenerEntry> first = opened.stream()
                .findFirst()
                .flatMap(listener -> entryFor(listener, entries.get()))
                .or(() -> entries.get().stream().findFirst());
        Optional<String> firstHost = first.map(KafkaListenerEntry::host).filter(host -> !host.isEmpty());
        if (firstHost.isEmpty() && opened.size() <= 1) {
            settings.remove(BrokerKeys.ADVERTISED_LISTENERS);
            return;
        }
        String host = firstHost
                .or(() -> seeds.flatMap(KafkaSeeds::ownHost))
                .orElseGet(() -> withoutPort(bound.reachable().grpc()));
        // The other brokers derive this one's seed from its voter, whatever it advertises to clients.
        String ownHost = seeds.flatMap(KafkaSeeds::ownHost).orElse(host);
        StringJoiner converted =
                ownListeners(ownHost, bound.grpc().port(), bound.internal().port());
        List<KafkaListenerEntry> unused = new ArrayList<>(entries.get());
        for (ClientListener listener : opened) {
            (opened.size() == 1 ? first : entryFor(listener, entries.get())).ifPresent(entry -> {
                converted.add(
                        listener.name() + "://" + (entry.host().isEmpty() ? host : entry.host()) + ":" + entry.port());
                unused.remove(entry);
            });
        }
        if (!opened.isEmpty()) {
            unused.forEach(entry ->
                    notes.add("not advertised: " + entry.name() + ", since 'listeners' opens no port of that name"));
        }
        settings.put(
                BrokerKeys.ADVERTISED_LISTENERS,
                new Setting(
                        "advertised.listeners",
                        converted.toString(),
                        "from " + written.value() + ", " + written.origin()));
    }

    private Optional<KafkaListenerEntry> entryFor(ClientListener listener, List<KafkaListenerEntry> entries) {
        String name = originalNames.getOrDefault(listener.name(), listener.name());
        return entries.stream().filter(entry -> entry.name().equals(name)).findFirst();
    }

    /** Returns the host as it is written in an address: an IPv6 address has brackets. */
    private static String withoutPort(HostPort address) {
        String text = address.toString();
        return text.substring(0, text.lastIndexOf(':'));
    }

    private static StringJoiner ownListeners(String host, int grpcPort, int internalPort) {
        return new StringJoiner(",")
                .add("GRPC://" + host + ":" + grpcPort)
                .add("INTERNAL://" + host + ":" + internalPort);
    }

    private void deriveSeeds(KafkaSeeds derived, Listeners bound) {
        derived.ownHost()
                .ifPresent(host -> settings.putIfAbsent(
                        BrokerKeys.ADVERTISED_LISTENERS,
                        new Setting(
                                "advertised.listeners",
                                ownListeners(
                                                host,
                                                bound.grpc().port(),
                                                bound.internal().port())
                                        .toString(),
                                "from " + derived.metadata().name() + ", "
                                        + derived.metadata().origin())));
        HostPort grpc = derived.isOfSeveral()
                ? bound.grpc()
                : listeners(BrokerKeys.ADVERTISED_LISTENERS)
                        .orElseGet(bound::reachable)
                        .grpc();
        settings.put(BrokerKeys.SEEDS, derived.derive(grpc, notes));
    }

    private Map<String, String> protocols() {
        return KafkaListenerEntry.protocols(settings.get(BrokerKeys.PROTOCOL_MAP));
    }

    private Optional<List<KafkaListenerEntry>> entriesOf(@Nullable Setting setting) {
        return setting == null ? Optional.empty() : KafkaListenerEntry.parse(setting.value(), protocols(), kafka);
    }

    private Optional<Listeners> listeners(ConfigKey key) {
        return parsed(key, text -> Listeners.parse(text, protocols()));
    }

    /** Empty if the value is missing or invalid, which is reported when the setting itself is read. */
    private <T> Optional<T> parsed(ConfigKey key, Function<String, T> parser) {
        Setting setting = settings.get(key);
        try {
            return Optional.ofNullable(setting == null ? key.defaultValue() : setting.value())
                    .map(parser);
        } catch (IllegalArgumentException wrong) {
            return Optional.empty();
        }
    }
}
