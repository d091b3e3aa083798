package io.flotilla.cli.diagnosis;

import io.flotilla.client.BrokerAlarm;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatistics;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.ClusterDescription;
import io.flotilla.client.GroupDescription;
import io.flotilla.client.GroupLagReport;
import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.RecentGroupLag;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TransactionAdmin;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the cluster reported in one round of requests.
 *
 * @param newTopics the names of those that were created or recreated since the previous round
 * @param brokers each registered broker's own report, by id
 * @param stuckGroups the descriptions of a few of the groups that do not advance, by name
 * @param unreachable why a connection to an advertised Kafka address has failed, by address
 */
public record ClusterSample(
        Instant at,
        Observation<ClusterDescription> cluster,
        Observation<List<TopicDescription>> topics,
        Set<String> newTopics,
        SortedMap<Integer, Observation<BrokerReport>> brokers,
        Observation<List<GroupLagReport>> progress,
        Map<String, GroupDescription> stuckGroups,
        Observation<TransactionAdmin.Listing> transactions,
        Observation<MirrorAdmin.Status> mirrors,
        Map<String, String> unreachable) {
    /** The state before the first round. */
    public static final ClusterSample NONE = new ClusterSample(
            Instant.EPOCH,
            Observation.none(),
            Observation.none(),
            Set.of(),
            Collections.emptySortedMap(),
            Observation.none(),
            Map.of(),
            Observation.none(),
            Observation.none(),
            Map.of());

    public List<BrokerDescription> registeredBrokers() {
        return cluster.last().map(ClusterDescription::brokers).orElse(List.of());
    }

    /** Returns the names of the later topics whose ids this sample lacks; none if it does not know the topics. */
    public Set<String> topicsCreatedUntil(Observation<List<TopicDescription>> later) {
        if (topics.last().isEmpty()) {
            return Set.of();
        }
        Set<String> ids =
                topics.last().get().stream().map(TopicDescription::topicId).collect(Collectors.toSet());
        return later.last().orElse(List.of()).stream()
                .filter(topic -> !ids.contains(topic.topicId()))
                .map(TopicDescription::name)
                .collect(Collectors.toSet());
    }

    /** Returns the names of the mirror topics by their settings, which are known even if the mirrors' status is not. */
    public Set<String> mirrorTopics() {
        return topics.last().orElse(List.of()).stream()
                .filter(topic -> topic.config().containsKey(MirrorAdmin.SOURCE_SETTING))
                .map(TopicDescription::name)
                .collect(Collectors.toSet());
    }

    public Observation<List<RecentGroupLag>> groups() {
        return progress.map(all -> all.stream().map(GroupLagReport::lag).toList());
    }

    public Observation<BrokerStatus> broker(int id) {
        return report(id).map(BrokerReport::status);
    }

    public Observation<BrokerReport> report(int id) {
        return brokers.getOrDefault(id, Observation.none());
    }

    /** Returns a broker's statistics; empty if it did not report any in this round. */
    public Optional<BrokerStatistics> statistics(int id) {
        return broker(id).current().flatMap(BrokerStatus::statistics);
    }

    /** Returns the alarms that a broker reported in this round, except the one that {@link #isIsolated} interprets. */
    public List<BrokerAlarm> alarms(int id) {
        return allAlarms(id).filter(alarm -> !isIsolation(alarm)).toList();
    }

    private Stream<BrokerAlarm> allAlarms(int id) {
        return report(id).current().stream().flatMap(report -> report.alarms().stream());
    }

    private static boolean isIsolation(BrokerAlarm alarm) {
        return alarm.kind().equals("broker_isolated");
    }

    /** Returns whether a broker reports that it cannot serve, which explains whatever else it lacks. */
    public boolean hasCriticalAlarm(int id) {
        return alarms(id).stream().anyMatch(BrokerAlarm::critical);
    }

    /** Returns the metadata leader according to any broker, because one that is cut off knows none. */
    public OptionalInt metadataLeader() {
        List<BrokerStatistics> reports =
                brokers.keySet().stream().flatMap(id -> statistics(id).stream()).toList();
        if (reports.isEmpty()) {
            return cluster.current()
                    .map(ClusterDescription::metadataLeaderBrokerId)
                    .orElse(OptionalInt.empty());
        }
        return reports.stream()
                .flatMapToInt(report -> report.metadataLeaderBrokerId().stream())
                .findFirst();
    }

    /** Returns whether a broker responds to clients, but has no contact with a metadata leader that other brokers know. */
    public boolean isIsolated(int id) {
        return statistics(id)
                        .filter(report -> report.metadataLeaderBrokerId().isEmpty()
                                || isFenced(id)
                                || allAlarms(id).anyMatch(ClusterSample::isIsolation))
                        .isPresent()
                && metadataLeader().isPresent();
    }

    /** Returns the reports of this round. */
    Stream<BrokerReport> reports() {
        return brokers.values().stream().flatMap(report -> report.current().stream());
    }

    /**
     * Returns whether a broker's TLS or certificates keep it from the other brokers. This client then cannot use it either, although it
     * can use another one. A refusal alone proves nothing: while security is being turned on, some brokers accept plain text.
     */
    public boolean hasSecurityMismatch(int id) {
        Optional<LogException> failure = report(id).failure();
        boolean demandsMore = failure.filter(cause -> cause.code() == ErrorCode.NOT_AUTHENTICATED)
                .isPresent();
        boolean lacksTls = failure.filter(cause -> cause.details().containsKey("plaintext"))
                .isPresent();
        return (demandsMore || lacksTls)
                && reports().anyMatch(other -> isFenced(id) || other.security().equals(lacksTls ? "required" : "off"));
    }

    private boolean isFenced(int id) {
        return cluster.current().stream()
                .flatMap(known -> known.brokers().stream())
                .anyMatch(broker -> broker.brokerId() == id
                        && broker.availability().fencedSince().isPresent());
    }
}
