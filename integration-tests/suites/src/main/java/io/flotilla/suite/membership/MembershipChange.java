package io.flotilla.suite.membership;

import io.flotilla.client.NewTopic;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A change to a cluster under load. Each one verifies that it took effect before it returns. */
enum MembershipChange {
    /** Two brokers join three others, receive their share of the replicas, and are decommissioned. */
    GROW_AND_SHRINK(5, 3) {
        @Override
        void run(Operator operator) {
            operator.cluster().start(4);
            operator.cluster().start(5);
            operator.report("brokers 4 and 5 have joined");
            operator.awaitDone(operator.admin().rebalance());
            operator.awaitEvenLeaders(List.of(1, 2, 3, 4, 5));
            for (int leaving : List.of(4, 5)) {
                operator.awaitDone(operator.admin().decommissionBroker(leaving));
                operator.cluster().stop(leaving);
            }
            requireBrokers(operator, List.of(1, 2, 3));
            operator.awaitEvenLeaders(List.of(1, 2, 3));
        }
    },
    /** A broker returns with an empty disk. */
    WIPED_DISK(4, 4) {
        @Override
        void run(Operator operator) {
            wipe(operator, 4);
            operator.awaitPartitions(
                    "no partition moving, and each on three brokers",
                    partition -> !partition.isMoving()
                            && partition.replicaBrokerIds().size() == 3);
            operator.awaitEvenLeaders(List.of(1, 2, 3, 4));
        }
    },
    /**
     * A metadata voter returns with an empty disk. Another voter is then killed, to prove that the first votes again.
     */
    WIPED_VOTER(3, 3) {
        @Override
        void run(Operator operator) {
            wipe(operator, 3);
            operator.awaitPartitions("no partition moving", partition -> !partition.isMoving());
            operator.awaitEvenLeaders(List.of(1, 2, 3));
            operator.cluster().kill9(1);
            operator.admin().createTopic(NewTopic.of("proof", 1, 1));
            operator.report("the metadata accepted a topic with voter 1 killed and voter 3 new");
            operator.cluster().start(1);
        }
    },
    /** A broker stays down until other brokers have taken over its replicas. */
    DEAD_BROKER(4, 4) {
        @Override
        void run(Operator operator) {
            operator.cluster().kill9(4);
            operator.awaitPartitions(
                    "no replica on broker 4",
                    partition -> !partition.isMoving()
                            && !partition.replicaBrokerIds().contains(4));
            operator.report("others have the replicas of broker 4");
            operator.awaitEvenLeaders(List.of(1, 2, 3));
            operator.cluster().start(4);
            operator.report("broker 4 has come back, though its replicas are elsewhere");
            Awaiting.until(
                    GONE_TIMEOUT,
                    "no replica on broker 4",
                    () -> operator.admin().describeBroker(4).replicas().isEmpty(),
                    () -> operator.admin().describeBroker(4).toString());
        }

        @Override
        Duration replacementDelay() {
            return Duration.ofSeconds(5);
        }
    },
    /** Every broker in turn is shut down gracefully and restarted. */
    ROLLING_RESTART(3, 3) {
        @Override
        void run(Operator operator) {
            for (int id : operator.cluster().brokerIds()) {
                operator.cluster().stop(id);
                operator.cluster().start(id);
                operator.awaitService();
                operator.report("broker " + id + " was restarted");
            }
            operator.awaitEvenLeaders(operator.cluster().brokerIds());
        }

        @Override
        boolean toleratesFailures() {
            return false;
        }
    },
    /** Two of the three metadata voters are down. Clients of partitions on other brokers must not be affected. */
    METADATA_OUTAGE(5, 5) {
        @Override
        void run(Operator operator) {
            List<Integer> staying = List.of(3, 4, 5);
            operator.admin().drainBroker(1);
            operator.admin().drainBroker(2);
            List<OperationDescription> moves = new ArrayList<>();
            for (int partition = 0; partition < Operator.PARTITIONS; partition++) {
                moves.add(operator.admin().movePartition(new TopicPartition(Operator.TOPIC, partition), staying));
            }
            moves.forEach(operator::awaitDone);
            operator.cluster().kill9(1);
            operator.cluster().kill9(2);
            operator.report("two of three voters of the metadata are gone");
            operator.requireServiceFor(operator.outage());
            requireClearRefusal(operator);
            operator.cluster().start(1);
            operator.cluster().start(2);
            operator.admin().undrainBroker(1);
            operator.admin().undrainBroker(2);
            operator.report("the metadata is changed again");
        }

        private void requireClearRefusal(Operator operator) {
            try {
                operator.admin().createTopic(NewTopic.of("too-early", 1, 1));
            } catch (LogException refusal) {
                if (String.valueOf(refusal.getMessage()).contains("no leader of the cluster's metadata")) {
                    operator.report("a topic was refused, " + refusal.code() + ": " + refusal.getMessage());
                    return;
                }
                throw new IllegalStateException("a topic was refused for another reason", refusal);
            }
            throw new IllegalStateException("a topic was created without a quorum");
        }

        @Override
        boolean toleratesFailures() {
            return false;
        }
    },
    /** The metadata leader is killed during a decommission and during a partition move. */
    CONTROLLER_KILLED(5, 5) {
        @Override
        void run(Operator operator) {
            OperationDescription leaving = operator.admin().decommissionBroker(5);
            killControllerSoon(operator);
            operator.awaitDone(leaving);
            List<Integer> brokers = List.of(4, 1, 2);
            OperationDescription move = operator.admin().movePartition(new TopicPartition(Operator.TOPIC, 0), brokers);
            killControllerSoon(operator);
            operator.awaitDone(move);
            operator.awaitPartitions(
                    "partition 0 on brokers 4, 1 and 2",
                    partition -> partition.partition().partition() != 0
                            || partition.replicaBrokerIds().containsAll(brokers));
            requireBrokers(operator, List.of(1, 2, 3, 4));
        }

        private void killControllerSoon(Operator operator) {
            operator.context().awaitAcknowledged(operator.random().nextInt(KILL_AFTER_MAX), KILL_TIMEOUT);
            int controller = operator.controller();
            operator.cluster().kill9(controller);
            operator.report("killed broker " + controller + ", which led the metadata");
            operator.cluster().start(controller);
        }
    },
    /** All three metadata voters are decommissioned one by one, and replaced by three brokers that joined later. */
    VOTERS_REPLACED(6, 3) {
        @Override
        void run(Operator operator) {
            new VoterReplacement(operator).replaceAll((leaving, operation) -> {});
        }
    },
    /**
     * Like {@link #VOTERS_REPLACED}, but the metadata leader, a successor or the departing voter is killed during each
     * step.
     */
    VOTERS_REPLACED_KILLED(6, 3) {
        @Override
        void run(Operator operator) {
            VoterReplacement replacement = new VoterReplacement(operator);
            replacement.replaceAll(replacement::killRandomBroker);
        }
    };

    /** The controller is killed after at most this many acknowledged values, which take about two seconds. */
    private static final int KILL_AFTER_MAX = 400;

    private static final Duration GONE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration KILL_TIMEOUT = Duration.ofMinutes(1);

    /** A broker describes the cluster from its own copy of the metadata, which may lag behind the leader's. */
    private static final Duration METADATA_LAG_MAX = Duration.ofSeconds(5);

    private final int brokers;
    private final int startedAtFirst;

    MembershipChange(int brokers, int startedAtFirst) {
        this.brokers = brokers;
        this.startedAtFirst = startedAtFirst;
    }

    /** Returns the number of brokers that the change uses in total. */
    int brokers() {
        return brokers;
    }

    /** Returns the number of brokers that run at the start. They have the lowest ids. */
    int startedAtFirst() {
        return startedAtFirst;
    }

    /** Returns whether writes may fail or remain unacknowledged. */
    boolean toleratesFailures() {
        return true;
    }

    /** Returns the delay after which a dead broker's replicas are recreated on other brokers. */
    Duration replacementDelay() {
        return Duration.ofMinutes(30);
    }

    abstract void run(Operator operator);

    static void wipe(Operator operator, int victim) {
        operator.cluster().kill9(victim);
        try {
            DirectoryTree.delete(operator.cluster().dataDirectory(victim));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        operator.cluster().start(victim);
        operator.report("broker " + victim + " has come back with an empty disk");
    }

    static void requireBrokers(Operator operator, List<Integer> expected) {
        Awaiting.until(
                METADATA_LAG_MAX,
                "the registered brokers to be " + expected,
                () -> operator.registered().equals(expected),
                () -> operator.registered().toString());
    }
}
