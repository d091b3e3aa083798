package io.flotilla.broker.config;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts the addresses in a Kafka configuration file into Flotilla's. Kafka clients keep their address, and the gRPC and Raft
 * ports are added on the same host. Every conversion is logged, because the cluster forms from the result.
 */
final class KafkaAddresses {
    private static final Pattern THIS_MACHINE = Pattern.compile("localhost|127\\..*|\\[?::1]?");

    /** The settings by which a Kafka broker finds the metadata, most informative first. */
    private static final List<String> METADATA =
            List.of("controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect");

    private static final int GRPC_PORT = 9094;

    /** Used if Kafka's listener occupies one of this broker's default ports. */
    private static final int OTHER_GRPC_PORT = 9194;

    private static final Set<String> OWN_PORTS = Set.of(Integer.toString(GRPC_PORT), Integer.toString(GRPC_PORT + 1));

    private final Map<ConfigKey, Setting> settings;
    private final Map<String, Setting> kafka;
    private final List<String> notes;

    /** The name of the Kafka listener that this broker opens. */
    private Optional<String> opened = Optional.empty();

    private KafkaAddresses(Map<ConfigKey, Setting> settings, Map<String, Setting> kafka, List<String> notes) {
        this.settings = settings;
        this.kafka = kafka;
        this.notes = notes;
    }

    /**
     * @param settings receives the settings derived from {@code kafka}
     * @param kafka settings that only Kafka has, by name
     * @param notes receives messages for the operator
     */
    static void convert(Map<ConfigKey, Setting> settings, Map<String, Setting> kafka, List<String> notes) {
        KafkaAddresses addresses = new KafkaAddresses(settings, kafka, notes);
        addresses.convertListeners();
        addresses.convertAdvertised();
        if (!settings.containsKey(BrokerKeys.SEEDS)) {
            METADATA.stream()
                    .filter(name -> !KafkaListenerEntry.listValue(kafka, name).isEmpty())
                    .findFirst()
                    .ifPresent(name -> addresses.findSeeds(Objects.requireNonNull(kafka.get(name))));
        }
    }

    private void convertListeners() {
        Setting written = listenersWritten();
        Optional<List<KafkaListenerEntry>> listeners = listenersOf(written);
        if (written == null || listeners.isEmpty()) {
            return;
        }
        Optional<KafkaListenerEntry> first = listeners.get().stream().findFirst();
        String converted = converted(first);
        Optional<KafkaListenerEntry> secured = listeners.get().stream()
                .filter(listener -> !listener.protocol().equals("PLAINTEXT"))
                .findFirst();
        if (secured.isPresent()) {
            settings.put(
                    BrokerKeys.LISTENERS,
                    written.unusable(
                            secured.get().name()
                                    + " has clients prove who they are or encrypts, which the setting security decides here",
                            "set security=required with tls.*, or off if that will do, and write listeners="
                                    + converted));
            return;
        }
        opened = first.map(KafkaListenerEntry::name);
        settings.put(
                BrokerKeys.LISTENERS,
                new Setting("listeners", converted, "from " + written.value() + ", " + written.origin()));
        notes.add("listeners are " + converted + " in place of " + written.value() + " (" + written.origin()
                + "): clients of Kafka connect to KAFKA, those of Flotilla to GRPC");
        if (listeners.get().size() > 1) {
            String others = listeners.get().stream()
                    .skip(1)
                    .map(KafkaListenerEntry::name)
                    .collect(Collectors.joining(", "));
            notes.add("not opened: " + others + ", since a broker has one address for clients of Kafka, here that of "
                    + listeners.get().get(0).name());
        }
    }

    /** Kafka listens on port 9092 by default. */
    private @Nullable Setting listenersWritten() {
        Setting written = settings.get(BrokerKeys.LISTENERS);
        return written == null
                        && listenersOf(settings.get(BrokerKeys.ADVERTISED_LISTENERS))
                                .isPresent()
                ? new Setting("listeners", "PLAINTEXT://:9092", "Kafka's default")
                : written;
    }

    /** Returns a value for {@code listeners} with this broker's own ports next to the Kafka port. */
    private static String converted(Optional<KafkaListenerEntry> kafka) {
        String host = kafka.map(KafkaListenerEntry::host)
                .filter(Predicate.not(String::isEmpty))
                .orElse("0.0.0.0");
        Optional<String> port = kafka.map(KafkaListenerEntry::port);
        int grpcPort = port.filter(OWN_PORTS::contains).isPresent() ? OTHER_GRPC_PORT : GRPC_PORT;
        return text(host, grpcPort, grpcPort + 1, port);
    }

    /** Advertises the address that Kafka would advertise for the opened listener. */
    private void convertAdvertised() {
        Setting written = settings.get(BrokerKeys.ADVERTISED_LISTENERS);
        Optional<List<KafkaListenerEntry>> listeners = listenersOf(written);
        Optional<Listeners> bound = bound();
        if (written == null || listeners.isEmpty() || bound.isEmpty()) {
            return;
        }
        Optional<KafkaListenerEntry> shown = listeners.get().stream()
                .filter(listener -> opened.filter(listener.name()::equals).isPresent())
                .findFirst()
                .or(() -> listeners.get().stream().findFirst())
                .filter(listener -> !listener.host().isEmpty());
        if (shown.isEmpty()) {
            settings.remove(BrokerKeys.ADVERTISED_LISTENERS);
            return;
        }
        advertise(
                shown.get().host(),
                bound.get(),
                bound.get().kafka().map(open -> shown.get().port()),
                "from " + written.value() + ", " + written.origin());
    }

    private void advertise(String host, Listeners bound, Optional<String> kafkaPort, String origin) {
        settings.put(
                BrokerKeys.ADVERTISED_LISTENERS,
                new Setting(
                        "advertised.listeners",
                        text(host, bound.grpc().port(), bound.internal().port(), kafkaPort),
                        origin));
    }

    private static String text(String host, int grpcPort, int internalPort, Optional<String> kafkaPort) {
        return "GRPC://" + host + ":" + grpcPort + ",INTERNAL://" + host + ":" + internalPort
                + kafkaPort.map(port -> ",KAFKA://" + host + ":" + port).orElse("");
    }

    private Optional<List<KafkaListenerEntry>> listenersOf(@Nullable Setting setting) {
        return setting == null ? Optional.empty() : KafkaListenerEntry.parse(setting.value(), kafka);
    }

    /** Empty if the value is invalid, which is reported when the setting itself is read. */
    private Optional<Listeners> bound() {
        return parsed(BrokerKeys.LISTENERS);
    }

    private Optional<Listeners> parsed(ConfigKey key) {
        Setting setting = settings.get(key);
        String text = setting == null ? String.valueOf(key.defaultValue()) : setting.value();
        try {
            return Optional.of(Listeners.parse(text));
        } catch (IllegalArgumentException wrong) {
            return Optional.empty();
        }
    }

    /**
     * Derives {@code cluster.seeds}. Kafka keeps its metadata on controllers or in ZooKeeper, and Flotilla on brokers. So only
     * two cases are unambiguous: only this machine is named, or the controllers are also brokers.
     */
    private void findSeeds(Setting metadata) {
        Setting node = settings.get(BrokerKeys.NODE_ID);
        Optional<Listeners> bound = bound();
        if (node == null || bound.isEmpty()) {
            return;
        }
        List<String> named = KafkaListenerEntry.listValue(kafka, metadata.name());
        boolean combined = KafkaListenerEntry.listValue(kafka, "process.roles").contains("controller");
        boolean voters = metadata.name().equals(METADATA.get(0));
        String origin = "from " + metadata.name() + " = '" + metadata.value() + "', " + metadata.origin();
        if (isAlone(node, named, voters)) {
            String alone = node.value() + "@" + advertised(bound.get()).grpc();
            settings.put(BrokerKeys.SEEDS, new Setting("cluster.seeds", alone, origin));
            notes.add("cluster.seeds is " + alone + " (" + origin
                    + "): a cluster of this broker alone; write cluster.seeds to have it join others");
        } else if (combined
                && voters
                && named.stream().map(KafkaAddresses::host).distinct().count() == named.size()) {
            seedsOf(named, node, bound.get(), origin);
        } else {
            String own = node.value() + "@" + advertised(bound.get()).grpc();
            settings.put(
                    BrokerKeys.SEEDS,
                    new Setting("cluster.seeds", "", origin)
                            .unusable(
                                    "that does not tell which brokers form the cluster",
                                    "write cluster.seeds=" + own
                                            + " for a cluster of this broker alone, else the same 1, 3 or 5 brokers on"
                                            + " all of them, as in 1@a:9094,2@b:9094,3@c:9094"));
        }
    }

    /** Several controllers on this machine are brokers of one cluster, whose ports the file does not contain. */
    private static boolean isAlone(Setting node, List<String> named, boolean voters) {
        if (voters && named.size() > 1) {
            return false;
        }
        boolean isItself = voters && named.get(0).startsWith(node.value() + "@");
        return isItself || named.stream().allMatch(KafkaAddresses::isThisMachine);
    }

    /** Every controller is a broker with the same ports as this one. */
    private void seedsOf(List<String> voters, Setting node, Listeners bound, String origin) {
        StringJoiner seeds = new StringJoiner(",");
        for (String voter : voters) {
            String id = voter.substring(0, Math.max(0, voter.indexOf('@')));
            seeds.add(id + "@" + host(voter) + ":" + bound.grpc().port());
            if (id.equals(node.value()) && !settings.containsKey(BrokerKeys.ADVERTISED_LISTENERS)) {
                advertise(host(voter), bound, Optional.empty(), origin);
            }
        }
        settings.put(BrokerKeys.SEEDS, new Setting("cluster.seeds", seeds.toString(), origin));
        notes.add("cluster.seeds is " + seeds + " (" + origin + ")");
    }

    private Listeners advertised(Listeners bound) {
        return settings.containsKey(BrokerKeys.ADVERTISED_LISTENERS)
                ? parsed(BrokerKeys.ADVERTISED_LISTENERS).orElseGet(bound::reachable)
                : bound.reachable();
    }

    private static boolean isThisMachine(String address) {
        return THIS_MACHINE.matcher(host(address)).matches();
    }

    /** Returns the host of {@code id@host:port/path}, in which all other parts are optional. */
    private static String host(String address) {
        String behind = address.substring(address.indexOf('@') + 1);
        int colon = behind.lastIndexOf(':');
        return colon < 0 ? behind : behind.substring(0, colon);
    }
}
