package io.flotilla.client;

import java.util.List;

/** The goal of a long-running operation. */
public sealed interface OperationJob {
    <R> R match(Cases<R> cases);

    /** One method per job, so that a missing case does not compile. */
    interface Cases<R> {
        R decommission(Decommission job);

        R move(Move job);

        R changeReplication(ChangeReplication job);

        R rebalance(Rebalance job);

        R recover(Recover job);

        R other(Other job);
    }

    /** Moves all replicas off a broker, and then removes the broker from the cluster. */
    record Decommission(int brokerId) implements OperationJob {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.decommission(this);
        }
    }

    /**
     * Moves a partition's replicas to these brokers.
     *
     * @param partition has the topic's id instead of its name if the topic has been deleted
     * @param brokerIds the preferred leader first
     */
    record Move(TopicPartition partition, List<Integer> brokerIds) implements OperationJob {
        public Move {
            brokerIds = List.copyOf(brokerIds);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.move(this);
        }
    }

    /**
     * Changes the number of replicas of every partition of a topic.
     *
     * @param topic the topic's name, or its id if it has been deleted
     */
    record ChangeReplication(String topic, int replicationFactor) implements OperationJob {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeReplication(this);
        }
    }

    /** Spreads replicas, and then preferred leaders, evenly over the brokers in service. */
    record Rebalance() implements OperationJob {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.rebalance(this);
        }
    }

    /**
     * Recovers a partition that has lost its majority from a single replica.
     *
     * @param partition has the topic's id instead of its name if the topic has been deleted
     * @param givenUpBrokerIds the brokers whose replicas were abandoned, with any records that only they had
     * @param empty whether the partition restarts without records
     */
    record Recover(TopicPartition partition, int survivorBrokerId, List<Integer> givenUpBrokerIds, boolean empty)
            implements OperationJob {
        public Recover {
            givenUpBrokerIds = List.copyOf(givenUpBrokerIds);
        }

        /** A recovery that keeps the survivor's records. */
        public Recover(TopicPartition partition, int survivorBrokerId, List<Integer> givenUpBrokerIds) {
            this(partition, survivorBrokerId, givenUpBrokerIds, false);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.recover(this);
        }
    }

    /** A job of a newer broker that this client does not know. */
    record Other() implements OperationJob {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.other(this);
        }
    }
}
