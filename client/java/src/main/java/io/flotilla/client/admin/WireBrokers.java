package io.flotilla.client.admin;

import io.flotilla.client.BrokerAlarm;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatistics;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.ReplicaRole;
import io.flotilla.client.ReplicaStatistics;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.v1.DescribeBrokerRequest;
import io.flotilla.protocol.v1.DescribeBrokerResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Converts a broker's report of itself from the wire format to the API. */
final class WireBrokers {
    private WireBrokers() {}

    /** @param request its filter is applied again, because older brokers ignore it */
    static BrokerReport report(DescribeBrokerResponse wire, DescribeBrokerRequest request) {
        return new BrokerReport(
                status(wire, request),
                wire.getAlarmsList().stream()
                        .map(alarm -> new BrokerAlarm(alarm.getKind(), alarm.getMessage(), alarm.getCritical()))
                        .toList(),
                wire.getListenersList().stream()
                        .map(each -> new BrokerReport.Listener(
                                each.getName(),
                                each.getProtocol(),
                                each.getBound(),
                                each.getAdvertised(),
                                each.getContacted(),
                                each.getUsedForRecords()))
                        .toList(),
                wire.getSecurity(),
                wire.getLostReplicasList().stream()
                        .map(WirePartition::fromProto)
                        .toList(),
                wire.getRejectedAppendsList().stream()
                        .map(each -> new BrokerReport.RejectedAppends(
                                each.getTopic(),
                                each.getCount(),
                                Duration.ofSeconds(
                                        each.getDuration().getSeconds(),
                                        each.getDuration().getNanos()),
                                each.getReason()))
                        .toList(),
                wire.hasTime() ? Optional.of(WireDescriptions.instant(wire.getTime())) : Optional.empty());
    }

    static List<BrokerReport.Setting> settings(DescribeBrokerResponse wire) {
        return wire.getSettingsList().stream()
                .map(each -> new BrokerReport.Setting(each.getName(), each.getValue(), each.getIsDefault()))
                .toList();
    }

    private static BrokerStatus status(DescribeBrokerResponse wire, DescribeBrokerRequest request) {
        return new BrokerStatus(
                wire.getBrokerId(),
                wire.getClusterId(),
                wire.getVersion(),
                wire.getReplicasList().stream()
                        .filter(replica -> !request.hasPartition()
                                || replica.getPartition().equals(request.getPartition()))
                        .map(WireBrokers::replica)
                        .sorted(Comparator.comparing(ReplicaDescription::partition))
                        .toList(),
                wire.hasStatistics() ? Optional.of(statistics(wire.getStatistics())) : Optional.empty());
    }

    private static BrokerStatistics statistics(io.flotilla.protocol.v1.BrokerStatistics wire) {
        return new BrokerStatistics(
                wire.getAppendedBytes(),
                wire.getAppendedRecords(),
                wire.getFetchedBytes(),
                wire.getAppendLatencyList().stream()
                        .map(bucket -> new BrokerStatistics.LatencyBucket(bucket.getBoundSeconds(), bucket.getCount()))
                        .toList(),
                wire.getDiskFreeBytes(),
                wire.getDiskTotalBytes(),
                wire.getDiskReserveBytes(),
                wire.getProblemsList(),
                wire.hasMetadataLeaderBrokerId()
                        ? OptionalInt.of(wire.getMetadataLeaderBrokerId())
                        : OptionalInt.empty(),
                wire.hasCertificateExpiresAt()
                        ? Optional.of(WireDescriptions.instant(wire.getCertificateExpiresAt()))
                        : Optional.empty(),
                wire.getCertificateFilesInvalid());
    }

    private static ReplicaDescription replica(io.flotilla.protocol.v1.ReplicaDescription wire) {
        return new ReplicaDescription(
                WirePartition.fromProto(wire.getPartition()),
                role(wire.getRole()),
                wire.getLeaderEpoch(),
                wire.getLogStartOffset(),
                wire.getHighWatermark(),
                wire.getAppliedIndex(),
                wire.hasStatistics() ? Optional.of(statistics(wire.getStatistics())) : Optional.empty());
    }

    private static ReplicaStatistics statistics(io.flotilla.protocol.v1.ReplicaStatistics wire) {
        return new ReplicaStatistics(
                wire.getLogBytes(),
                Optional.of(wire.getFailure()).filter(failure -> !failure.isEmpty()),
                wire.hasLastIndex() ? OptionalLong.of(wire.getLastIndex()) : OptionalLong.empty(),
                wire.hasCommittedIndex() ? OptionalLong.of(wire.getCommittedIndex()) : OptionalLong.empty(),
                wire.hasLeaderBrokerId() ? OptionalInt.of(wire.getLeaderBrokerId()) : OptionalInt.empty(),
                wire.getFollowersList().stream()
                        .map(follower -> new ReplicaStatistics.Follower(
                                follower.getBrokerId(),
                                follower.getLagEntries(),
                                Duration.ofSeconds(
                                        follower.getSilentFor().getSeconds(),
                                        follower.getSilentFor().getNanos()),
                                follower.getCaughtUp()))
                        .toList());
    }

    private static ReplicaRole role(io.flotilla.protocol.v1.ReplicaRole wire) {
        return switch (wire) {
            case REPLICA_ROLE_LEADER -> ReplicaRole.LEADER;
            case REPLICA_ROLE_FOLLOWER -> ReplicaRole.FOLLOWER;
            case REPLICA_ROLE_CANDIDATE -> ReplicaRole.CANDIDATE;
            case REPLICA_ROLE_FAILED -> ReplicaRole.FAILED;
            case REPLICA_ROLE_UNSPECIFIED, UNRECOGNIZED -> ReplicaRole.UNKNOWN;
        };
    }
}
