package io.flotilla.metadata.transaction;

import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.List;

/** A replicated command that changes one transactional id. Encoded form: {@code transaction.proto}. */
public sealed interface TransactionCommand {
    /** In place of a spare producer id. */
    long NO_SPARE = -1;

    /** Returns the transactional id. */
    String id();

    <R> R match(Cases<R> cases);

    /** One method per command; a command left out does not compile. */
    interface Cases<R> {
        R initProducer(InitProducer command);

        R addPartitions(AddPartitions command);

        R stageOffsets(StageOffsets command);

        R endTransaction(EndTransaction command);

        R abortTransaction(AbortTransaction command);

        R completeTransaction(CompleteTransaction command);

        R expireId(ExpireId command);
    }

    /**
     * Gives the id to a new incarnation. An open transaction is aborted first, and the command must then be repeated.
     *
     * @param expected the sender's own incarnation if it has one (KIP-360), or none
     * @param spareProducerId an unused one, in case the id is new or its epochs are exhausted
     */
    record InitProducer(String id, ProducerEpoch expected, int timeoutMillis, long spareProducerId)
            implements TransactionCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.initProducer(this);
        }
    }

    /**
     * Adds partitions and groups to the open transaction, or opens one with them.
     *
     * @param verifyOnly whether they must be part of it already
     */
    record AddPartitions(
            String id, ProducerEpoch producer, List<PartitionId> partitions, List<String> groups, boolean verifyOnly)
            implements TransactionCommand {
        public AddPartitions {
            partitions = List.copyOf(partitions);
            groups = List.copyOf(groups);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.addPartitions(this);
        }
    }

    /**
     * Adds offsets, all or none of them, to the open transaction.
     *
     * @param commit without a member it is accepted even if the group has members, as in Kafka
     * @param addsGroup whether the group is added, which opens a transaction if necessary
     */
    record StageOffsets(String id, ProducerEpoch producer, GroupCommand.Commit commit, boolean addsGroup)
            implements TransactionCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.stageOffsets(this);
        }
    }

    /**
     * Decides the outcome of the open transaction. A repetition has the same result.
     *
     * @param bumpsEpoch whether the producer continues with the next epoch, as in the second protocol (KIP-890)
     * @param spareProducerId needed if it does and its epochs are exhausted
     */
    record EndTransaction(String id, ProducerEpoch producer, boolean commit, boolean bumpsEpoch, long spareProducerId)
            implements TransactionCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.endTransaction(this);
        }
    }

    /** Aborts a transaction without its producer, after a timeout or for an operator. The producer can continue with a new epoch. */
    record AbortTransaction(String id, long number) implements TransactionCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.abortTransaction(this);
        }
    }

    /** Records that every partition of a prepared transaction has its marker. */
    record CompleteTransaction(String id, long number) implements TransactionCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.completeTransaction(this);
        }
    }

    /** Forgets the id if it is still {@linkplain Transaction#isIdleFor idle for} that long. */
    record ExpireId(String id, long retentionMillis) implements TransactionCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.expireId(this);
        }
    }
}
