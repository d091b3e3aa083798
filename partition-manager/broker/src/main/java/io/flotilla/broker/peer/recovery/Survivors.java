package io.flotilla.broker.peer.recovery;

import io.flotilla.broker.internal.v1.DescribeSurvivorResponse;
import io.flotilla.broker.internal.v1.SurvivingMember;
import io.flotilla.broker.internal.v1.SurvivingPartition;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.core.recovery.SurvivingReplica;
import io.flotilla.metadata.store.ImageFormat;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reports of the brokers that respond during a cluster recovery; at least one. */
record Survivors(List<DescribeSurvivorResponse> reports) {
    /** A broker with newer metadata may know a further broker, whose metadata is newer still. */
    private static final int HOPS_MAX = 3;

    /** A total order, so that concurrent requests meet at one broker. */
    private static final Comparator<DescribeSurvivorResponse> BY_METADATA = Comparator.comparingLong(
                    (DescribeSurvivorResponse report) -> report.getMetadata().getLastTerm())
            .thenComparingLong(report -> report.getMetadata().getLastIndex())
            .thenComparingLong(DescribeSurvivorResponse::getImageVersion)
            .thenComparingInt(report -> -peerOf(report).nodeId());

    private static PeerId peerOf(DescribeSurvivorResponse report) {
        return new PeerId(report.getPeerId());
    }

    private static List<PeerId> votersOf(SurvivingMember member) {
        return member.getVotersList().stream().map(PeerId::new).toList();
    }

    private DescribeSurvivorResponse best() {
        return Collections.max(reports, BY_METADATA);
    }

    /** Returns the broker with the most up-to-date metadata log. */
    PeerId source() {
        return peerOf(best());
    }

    /**
     * Returns the id of the broker to which a request is forwarded.
     *
     * @param hops how often it has been forwarded
     * @throws Refused if that is the limit
     */
    int nextHop(int hops) {
        if (hops >= HOPS_MAX) {
            throw new Refused(
                    ErrorCode.BROKER_NOT_AVAILABLE,
                    "the request was forwarded " + hops
                            + " times, because the brokers disagree on which of them has the newest metadata; retry");
        }
        return source().nodeId();
    }

    Set<PeerId> peers() {
        return reports.stream().map(Survivors::peerOf).collect(Collectors.toSet());
    }

    /** Returns the source's image, unless a broker without a log has received a newer one, which was then committed. */
    MetadataImage newestImage() throws IOException {
        return ImageFormat.decode(reports.stream()
                .filter(report -> !report.getMetadata().getOpen())
                .reduce(best(), (newest, next) -> next.getImageVersion() > newest.getImageVersion() ? next : newest)
                .getImage()
                .toByteArray());
    }

    /** Returns the voters of the source's Raft configuration, or of the image if it has none. */
    List<PeerId> voters(MetadataImage image) {
        List<PeerId> configured = votersOf(best().getMetadata());
        return configured.isEmpty() ? image.metadataVoters().voters() : configured;
    }

    boolean canVote(PeerId voter) {
        return reports.stream()
                .anyMatch(report -> peerOf(report).equals(voter)
                        && report.getMetadata().getOpen()
                        && report.getMetadata().getLastIndex() >= 0);
    }

    /** Returns a broker that one of the voters still regards as the metadata leader. */
    Optional<Integer> leader(MetadataImage image) {
        return reports.stream()
                .filter(report -> report.hasLeaderBrokerId()
                        && canVote(peerOf(report))
                        && voters(image).contains(peerOf(report)))
                .map(DescribeSurvivorResponse::getLeaderBrokerId)
                .findFirst();
    }

    /** Returns the sorted ids of the brokers that do not respond, have a new disk, or have lost their voter. */
    List<Integer> lost(MetadataImage image) {
        Set<PeerId> responding = peers();
        return Stream.concat(
                        image.brokers().values().stream()
                                .map(BrokerRegistration::peerId)
                                .filter(peer -> !responding.contains(peer)),
                        voters(image).stream().filter(voter -> !canVote(voter)))
                .map(PeerId::nodeId)
                .distinct()
                .sorted()
                .toList();
    }

    List<SurvivingReplica> replicas() {
        return reports.stream()
                .flatMap(report -> report.getReplicasList().stream().map(replica -> replicaOf(peerOf(report), replica)))
                .toList();
    }

    private static SurvivingReplica replicaOf(PeerId peer, SurvivingPartition replica) {
        SurvivingMember member = replica.getMember();
        return new SurvivingReplica(
                peer,
                new PartitionId(InternalRequests.topicIdOf(replica.getTopicId()), replica.getPartition()),
                replica.getIncarnation(),
                member.getOpen(),
                new LogPosition(member.getLastTerm(), member.getLastIndex()),
                replica.getHighWatermark(),
                votersOf(member));
    }
}
