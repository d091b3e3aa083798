package io.flotilla.cli.diagnosis;

import io.flotilla.client.BrokerReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds advertised Kafka addresses that do not lead to their broker. An address may be meant for another network than this client's, so a
 * failed connection counts only if the brokers' own traffic does not contradict it.
 */
final class ListenerChecks {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127\\.[0-9.]+|\\[::1]):\\d+");

    /** @param alone whether it is its broker's only Kafka listener */
    private record Advertised(int brokerId, BrokerReport.Listener listener, boolean alone, boolean grpcOnLoopback) {
        String address() {
            return listener.advertised();
        }

        /** A container advertises a port of its host's loopback interface, and further listeners are for other networks. */
        boolean isForThisClient() {
            return alone && (grpcOnLoopback || !LOOPBACK.matcher(address()).matches());
        }
    }

    private ListenerChecks() {}

    static List<Finding> of(ClusterSample sample) {
        Map<String, List<Advertised>> byName = sample.reports()
                .flatMap(ListenerChecks::advertisedBy)
                .collect(Collectors.groupingBy(each -> each.listener().name(), TreeMap::new, Collectors.toList()));
        List<Finding> findings = new ArrayList<>();
        for (List<Advertised> sameName : byName.values()) {
            for (Advertised each : sameName) {
                duplicate(each, sameName)
                        .or(() -> unreachable(each, sameName, sample.unreachable()))
                        .ifPresent(evidence -> findings.add(wrong(each, evidence)));
            }
        }
        return findings;
    }

    private static Stream<Advertised> advertisedBy(BrokerReport report) {
        List<BrokerReport.Listener> kafka = report.listeners().stream()
                .filter(listener -> listener.protocol().equals("kafka"))
                .toList();
        boolean grpcOnLoopback = report.listeners().stream()
                .anyMatch(listener -> listener.protocol().equals("grpc")
                        && LOOPBACK.matcher(listener.advertised()).matches());
        return kafka.stream()
                .map(listener ->
                        new Advertised(report.status().brokerId(), listener, kafka.size() == 1, grpcOnLoopback));
    }

    private static Optional<String> duplicate(Advertised own, List<Advertised> sameName) {
        return sameName.stream()
                .filter(other ->
                        other.brokerId() != own.brokerId() && other.address().equals(own.address()))
                .findFirst()
                .map(other -> "Broker " + other.brokerId() + " advertises the same address.");
    }

    private static Optional<String> unreachable(
            Advertised own, List<Advertised> sameName, Map<String, String> failures) {
        boolean worksForOthers = sameName.stream()
                .anyMatch(each -> each.listener().usedForRecords() && failures.containsKey(each.address()));
        boolean hasClients = sameName.stream().anyMatch(each -> each.listener().contacted());
        return Optional.ofNullable(failures.get(own.address()))
                .filter(why -> !worksForOthers && (hasClients || own.isForThisClient()))
                .map(why -> "A connection to it from this machine fails (" + why
                        + "), and no client has produced or fetched through it.");
    }

    private static Finding wrong(Advertised advertised, String evidence) {
        BrokerReport.Listener listener = advertised.listener();
        return new Finding(
                Cause.ADVERTISED_ADDRESS_WRONG,
                Subject.broker(advertised.brokerId()),
                "Broker " + advertised.brokerId() + " advertises " + listener.advertised()
                        + " to Kafka clients, which does not lead to it.",
                List.of(evidence, "The listener " + listener.name() + " is bound to " + listener.bound() + "."),
                "Set advertised.listeners to an address at which the clients reach this broker, and restart it.",
                "flotilla broker show " + advertised.brokerId());
    }
}
