package io.flotilla.broker.health;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * Who leads a partition and which replicas are in sync. Every view of a partition gets this from {@link #of}. The metadata
 * only records the last leader that reported itself, so what the replicas report overrides it. Pure.
 *
 * @param leaderEpoch    the leader's; without a leader, the last one recorded
 * @param logStartOffset empty if no open replica reported, like {@code highWatermark}
 * @param inSync         brokers whose replicas are open, vote and have caught up with a leader that serves; absent if the leader
 *                       did not report
 * @param closed         brokers that run and reported their replica as stopped or missing
 */
public record PartitionStatus(
        Optional<Integer> leader,
        int leaderEpoch,
        OptionalLong logStartOffset,
        OptionalLong highWatermark,
        Optional<List<Integer>> inSync,
        List<Integer> closed) {

    /** @param reports requested after {@code image} was current, so that none is older than the leader recorded there */
    public static PartitionStatus of(
            MetadataImage image, Topic topic, PartitionAssignment partition, ReplicaReports reports) {
        return new Evidence(image, topic.partitionId(partition.partition()), partition, reports).status();
    }

    /** The brokers of the partition's voters, without those whose data directory was replaced. */
    public static List<Integer> voters(MetadataImage image, PartitionAssignment partition) {
        return partition.voters().stream()
                .filter(voter -> image.brokerOf(voter).isPresent())
                .map(PeerId::nodeId)
                .toList();
    }

    /** The leader in the metadata, unless its replica or a majority of the voters was lost with a data directory. */
    public static Optional<Integer> recordedLeader(MetadataImage image, PartitionAssignment partition) {
        List<Integer> voters = voters(image, partition);
        return partition
                .leader()
                .filter(leader -> voters.contains(leader)
                        && voters.size() > partition.voters().size() / 2);
    }

    private static final class Evidence {
        private final MetadataImage image;
        private final PartitionAssignment partition;
        private final ReplicaReports reports;
        private final List<Integer> brokers;
        private final List<Integer> voters;

        /** The open replicas of the current incarnation, by broker id. */
        private final Map<Integer, ReplicaState> open = new HashMap<>();

        Evidence(MetadataImage image, PartitionId id, PartitionAssignment partition, ReplicaReports reports) {
            this.image = image;
            this.partition = partition;
            this.reports = reports;
            this.brokers = partition.holders().stream()
                    .map(PeerId::nodeId)
                    .distinct()
                    .sorted()
                    .toList();
            this.voters = voters(image, partition);
            for (int broker : brokers) {
                ReplicaState state =
                        reports.byBroker().getOrDefault(broker, Map.of()).get(id);
                if (state != null && !state.stopped() && state.incarnation() == partition.incarnation()) {
                    open.put(broker, state);
                }
            }
        }

        PartitionStatus status() {
            Optional<Integer> leader = recordedLeader(image, partition)
                    .filter(broker -> !reports.unreachable().contains(broker));
            long epoch = partition.leaderEpoch();
            for (ReplicaState state : open.values()) {
                if (state.term() >= epoch
                        && state.leader().flatMap(image::broker).isPresent()) {
                    leader = state.leader();
                    epoch = state.term();
                }
            }
            leader = leader.filter(broker -> !deniesLeading(broker));
            return new PartitionStatus(
                    leader,
                    leader.isPresent() ? Math.toIntExact(epoch) : partition.leaderEpoch(),
                    highest(ReplicaState::logStartOffset),
                    highest(ReplicaState::highWatermark),
                    leader.isPresent()
                            ? Optional.ofNullable(open.get(leader.get())).map(this::inSync)
                            : Optional.of(List.of()),
                    brokers.stream()
                            .filter(broker -> responded(broker) && !open.containsKey(broker))
                            .toList());
        }

        private boolean responded(int broker) {
            return reports.byBroker().containsKey(broker);
        }

        private boolean deniesLeading(int broker) {
            ReplicaState state = open.get(broker);
            return responded(broker) && (state == null || !state.leader().equals(Optional.of(broker)));
        }

        /** Both offsets only grow, so the highest is the newest. A replica that is not a voter yet may still be empty. */
        private OptionalLong highest(ToLongFunction<ReplicaState> offset) {
            return open.entrySet().stream()
                    .filter(replica -> voters.contains(replica.getKey())
                            || replica.getValue().ready())
                    .map(Map.Entry::getValue)
                    .mapToLong(offset)
                    .max();
        }

        private List<Integer> inSync(ReplicaState leader) {
            return brokers.stream()
                    .filter(broker -> leader.ready()
                            && (leader.leader().equals(Optional.of(broker))
                                    || (leader.inSync().contains(broker) && follows(broker))))
                    .toList();
        }

        /** A leader takes seconds to miss a follower, so the follower's own report counts too. */
        private boolean follows(int broker) {
            ReplicaState state = open.get(broker);
            return voters.contains(broker)
                    && !reports.unreachable().contains(broker)
                    && (!responded(broker) || (state != null && state.ready()));
        }
    }
}
