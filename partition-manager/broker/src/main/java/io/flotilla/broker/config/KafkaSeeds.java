package io.flotilla.broker.config;

import io.flotilla.protocol.address.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Derives {@code cluster.seeds} from a Kafka configuration. Kafka keeps its metadata on controllers or in ZooKeeper, and Flotilla
 * on brokers. So only two cases are unambiguous: only this machine is named, or the controllers are also brokers.
 *
 * @param metadata the setting by which the Kafka broker finds the metadata
 * @param node this broker's id, as it was written
 * @param combined whether the Kafka broker is a controller too
 */
record KafkaSeeds(Setting metadata, String node, boolean combined) {
    private static final Pattern THIS_MACHINE = Pattern.compile("localhost|127\\..*|\\[?::1]?");
    private static final String VOTERS = "controller.quorum.voters";

    /** Most informative first. */
    private static final List<String> METADATA =
            List.of(VOTERS, "controller.quorum.bootstrap.servers", "zookeeper.connect");

    /** Returns empty if {@code cluster.seeds} is set, or if there is nothing to derive it from. */
    static Optional<KafkaSeeds> of(Map<ConfigKey, Setting> settings, Map<String, Setting> kafka) {
        Setting node = settings.get(BrokerKeys.NODE_ID);
        if (node == null || settings.containsKey(BrokerKeys.SEEDS)) {
            return Optional.empty();
        }
        boolean combined =
                KafkaListenerEntry.listValue(kafka.get("process.roles")).contains("controller");
        return METADATA.stream()
                .filter(name -> !KafkaListenerEntry.listValue(kafka.get(name)).isEmpty())
                .findFirst()
                .map(name -> new KafkaSeeds(Objects.requireNonNull(kafka.get(name)), node.value(), combined));
    }

    private List<String> named() {
        return KafkaListenerEntry.listValue(metadata);
    }

    private boolean namesVoters() {
        return metadata.name().equals(VOTERS);
    }

    /** Several controllers on this machine are brokers of one cluster, whose ports the file does not contain. */
    boolean isAlone() {
        if (namesVoters() && named().size() > 1) {
            return false;
        }
        boolean isItself = namesVoters() && named().get(0).startsWith(node + "@");
        return isItself
                || named().stream()
                        .allMatch(address -> THIS_MACHINE.matcher(host(address)).matches());
    }

    /** Returns whether every controller is a broker on a machine of its own, and so can have the same ports as this one. */
    boolean isOfSeveral() {
        return !isAlone()
                && combined
                && namesVoters()
                && named().stream().map(KafkaSeeds::host).distinct().count() == named().size();
    }

    /** Returns the host under which the other seeds know this broker, if it is one of several. */
    Optional<String> ownHost() {
        return named().stream()
                .filter(voter -> isOfSeveral() && voter.startsWith(node + "@"))
                .map(KafkaSeeds::host)
                .findFirst();
    }

    /**
     * @param grpc this broker's advertised address
     * @param notes receives messages for the operator
     * @return a setting with a fault if the seeds are ambiguous
     */
    Setting derive(HostPort grpc, List<String> notes) {
        String origin = "from " + metadata.name() + " = '" + metadata.value() + "', " + metadata.origin();
        String alone = node + "@" + grpc;
        if (isAlone()) {
            notes.add("cluster.seeds is " + alone + " (" + origin
                    + "): a cluster of this broker alone; write cluster.seeds to have it join others");
            return new Setting("cluster.seeds", alone, origin);
        }
        if (isOfSeveral()) {
            String seeds = named().stream()
                    .map(voter ->
                            voter.substring(0, Math.max(0, voter.indexOf('@'))) + "@" + host(voter) + ":" + grpc.port())
                    .collect(Collectors.joining(","));
            notes.add("cluster.seeds is " + seeds + " (" + origin + ")");
            return new Setting("cluster.seeds", seeds, origin);
        }
        return new Setting("cluster.seeds", "", origin)
                .unusable(
                        "that does not specify which brokers form the cluster",
                        "write cluster.seeds=" + alone
                                + " for a cluster of this broker alone, else the same 1, 3 or 5 brokers on"
                                + " all of them, as in 1@a:9094,2@b:9094,3@c:9094");
    }

    /** Returns the host of {@code id@host:port/path}, in which all other parts are optional. */
    private static String host(String address) {
        String behind = address.substring(address.indexOf('@') + 1);
        int colon = behind.lastIndexOf(':');
        return colon < 0 ? behind : behind.substring(0, colon);
    }
}
