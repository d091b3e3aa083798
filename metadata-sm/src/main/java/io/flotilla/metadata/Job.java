package io.flotilla.metadata;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.UUID;

/** The goal of a long-running {@link Operation}. */
public sealed interface Job {
    <R> R match(Cases<R> cases);

    /** One method per job; a job left out does not compile. */
    interface Cases<R> {
        R decommission(Decommission job);

        R move(Move job);

        R changeReplication(ChangeReplication job);

        R rebalance(Rebalance job);

        R recover(Recover job);
    }

    /** Moves all replicas off a broker, and then removes the broker from the cluster. */
    record Decommission(int brokerId) implements Job {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.decommission(this);
        }
    }

    /**
     * Reassigns the replicas of a partition to these peers.
     *
     * @param replicas distinct, the preferred leader first
     */
    record Move(PartitionId partition, List<PeerId> replicas) implements Job {
        public Move {
            replicas = List.copyOf(replicas);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.move(this);
        }
    }

    /** Changes the replication factor of a topic. */
    record ChangeReplication(UUID topicId, int replicationFactor) implements Job {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeReplication(this);
        }
    }

    /** Spreads replicas, and then preferred leaders, evenly over the brokers in service. */
    record Rebalance() implements Job {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.rebalance(this);
        }
    }

    /**
     * Abandons all replicas of a partition but one, and with them the records that only they had. It is for a partition
     * that has permanently lost a majority of its voters.
     *
     * @param survivor the replica from which the partition continues
     * @param givenUp the other voters
     * @param incarnation the new incarnation: one more than the partition's current one
     * @param closed voters whose brokers run but reported the replica as stopped, missing or empty; they count as lost
     * @param empty whether the partition restarts without records; the survivor is then any broker's peer, and all
     *     voters are abandoned
     */
    record Recover(
            PartitionId partition,
            PeerId survivor,
            List<PeerId> givenUp,
            int incarnation,
            List<PeerId> closed,
            boolean empty)
            implements Job {
        public Recover {
            givenUp = List.copyOf(givenUp);
            closed = List.copyOf(closed);
        }

        /** A recovery from one replica after the brokers of a majority were lost. */
        public Recover(PartitionId partition, PeerId survivor, List<PeerId> givenUp, int incarnation) {
            this(partition, survivor, givenUp, incarnation, List.of(), false);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.recover(this);
        }
    }
}
