package io.flotilla.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A broker's status, its alarms and its listeners, from one response. Brokers of 0.3.0 and older report only the status.
 *
 * @param status may lack the replicas and the statistics if an alarm is critical
 * @param security the value of that setting: {@code off}, {@code optional} or {@code required}; empty if it is not reported
 * @param lostReplicas with the statistics, the partitions in which a previous data directory of the broker is still a voter
 * @param rejectedAppends with the statistics, the topics whose latest batches the broker has all rejected
 * @param time the broker's wall clock when it responded
 */
public record BrokerReport(
        BrokerStatus status,
        List<BrokerAlarm> alarms,
        List<Listener> listeners,
        String security,
        List<TopicPartition> lostReplicas,
        List<RejectedAppends> rejectedAppends,
        Optional<Instant> time) {
    /**
     * A port of a broker. Addresses have the form {@code host:port}.
     *
     * @param protocol {@code grpc}, {@code raft}, {@code kafka}, {@code http} or {@code https}
     * @param advertised the address that clients or brokers are given; empty if there is none
     * @param contacted whether a Kafka client has sent a request to it since the broker started
     * @param usedForRecords whether a Kafka client has produced or fetched through it, for which clients use the advertised address
     */
    public record Listener(
            String name, String protocol, String bound, String advertised, boolean contacted, boolean usedForRecords) {}

    /**
     * Consecutive batches that were rejected for their content or size, the last within five minutes.
     *
     * @param duration from the first to the last
     * @param reason of the last
     */
    public record RejectedAppends(String topic, long count, Duration duration, String reason) {}

    /**
     * A setting as a broker was started with it.
     *
     * @param value empty if it has none
     */
    public record Setting(String name, String value, boolean isDefault) {}

    public BrokerReport {
        alarms = List.copyOf(alarms);
        listeners = List.copyOf(listeners);
        lostReplicas = List.copyOf(lostReplicas);
        rejectedAppends = List.copyOf(rejectedAppends);
    }

    /** A report with only a status and alarms. */
    public BrokerReport(BrokerStatus status, List<BrokerAlarm> alarms) {
        this(status, alarms, List.of(), "", List.of(), List.of(), Optional.empty());
    }
}
