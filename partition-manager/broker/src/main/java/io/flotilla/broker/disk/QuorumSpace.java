package io.flotilla.broker.disk;

import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.BrokerStatus;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Determines from the metadata whether a partition has a quorum of voters with free space. Pure. */
public final class QuorumSpace {
    private QuorumSpace() {}

    /**
     * Returns why a partition refuses appends, if several full disks leave it without such a quorum. More records would pause their
     * replicas, and no trim could be committed then. A single full follower never causes a refusal.
     */
    public static Optional<Refused> refusal(MetadataImage image, PartitionId partition) {
        if (!hasFullDisk(image)) { // this runs for every batch
            return Optional.empty();
        }
        List<PeerId> voters = votersOf(image, partition);
        List<PeerId> full = having(status -> status.diskFull() && !status.isFenced(), voters, image);
        if (full.size() < 2 || voters.size() - full.size() >= Topic.majorityOf(voters.size())) {
            return Optional.empty();
        }
        return Optional.of(new Refused(
                ErrorCode.DISK_FULL,
                "the disks of brokers "
                        + full.stream().map(PeerId::nodeId).sorted().toList()
                        + " have less free space than disk.reserve.bytes, and the other replicas are not a majority;"
                        + " free some space, shorten retention, or trim partitions; appends resume automatically"));
    }

    private static boolean hasFullDisk(MetadataImage image) {
        for (BrokerRegistration broker : image.brokers().values()) {
            if (broker.status().diskFull()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a voter is needed, because the others that are running and have free space are not a majority. */
    public static boolean dependsOn(PeerId voter, MetadataImage image, PartitionId partition) {
        List<PeerId> voters = votersOf(image, partition);
        List<PeerId> usable = having(status -> !status.diskFull() && !status.isFenced(), voters, image);
        int others = usable.size() - (usable.contains(voter) ? 1 : 0);
        return voters.contains(voter) && others < Topic.majorityOf(voters.size());
    }

    private static List<PeerId> votersOf(MetadataImage image, PartitionId partition) {
        return image.partition(partition).map(PartitionAssignment::voters).orElse(List.of());
    }

    private static List<PeerId> having(Predicate<BrokerStatus> wanted, List<PeerId> voters, MetadataImage image) {
        return voters.stream()
                .filter(voter -> image.brokerOf(voter)
                        .filter(broker -> wanted.test(broker.status()))
                        .isPresent())
                .toList();
    }
}
