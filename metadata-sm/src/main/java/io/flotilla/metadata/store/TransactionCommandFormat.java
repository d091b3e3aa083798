package io.flotilla.metadata.store;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.metadata.v1.AddPartitionsChange;
import io.flotilla.metadata.v1.EndTransactionChange;
import io.flotilla.metadata.v1.InitProducerChange;
import io.flotilla.metadata.v1.StageOffsetsChange;
import io.flotilla.metadata.v1.TransactionChange;
import io.flotilla.metadata.v1.TransactionResultState;
import io.flotilla.metadata.v1.TransactionsCommand;
import io.flotilla.metadata.v1.TransactionsResult;
import io.flotilla.protocol.error.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes transaction commands and their results, as defined in {@code transaction.proto}. */
final class TransactionCommandFormat {
    private TransactionCommandFormat() {}

    static TransactionsCommand messageOf(MetadataCommand.ChangeTransactions command) {
        TopicTable.Builder topics = new TopicTable.Builder();
        TransactionsCommand.Builder message = TransactionsCommand.newBuilder().setAtMillis(command.atMillis());
        command.changes()
                .forEach(change -> message.addChanges(
                        change.match(new Encoding(TransactionChange.newBuilder().setId(change.id()), topics))));
        return message.addAllTopicIds(topics.table()).build();
    }

    /** @throws IOException if a change is of a kind that this version does not know */
    static MetadataCommand.ChangeTransactions commandOf(TransactionsCommand message) throws IOException {
        TopicTable topics = TopicTable.of(message.getTopicIdsList());
        List<TransactionCommand> changes = new ArrayList<>();
        for (TransactionChange change : message.getChangesList()) {
            changes.add(changeOf(change, topics));
        }
        return new MetadataCommand.ChangeTransactions(changes, message.getAtMillis());
    }

    private static TransactionCommand changeOf(TransactionChange message, TopicTable topics) throws IOException {
        String id = message.getId();
        ProducerEpoch producer = TransactionFormat.producerOf(message.getProducer());
        return switch (message.getChangeCase()) {
            case INIT_PRODUCER ->
                new TransactionCommand.InitProducer(
                        id,
                        producer,
                        message.getInitProducer().getTimeoutMillis(),
                        message.getInitProducer().getSpareProducerId());
            case ADD_PARTITIONS -> {
                AddPartitionsChange add = message.getAddPartitions();
                yield new TransactionCommand.AddPartitions(
                        id,
                        producer,
                        GroupFormat.partitionsOf(add.getPartitionsList(), topics),
                        add.getGroupsList(),
                        add.getVerifyOnly());
            }
            case STAGE_OFFSETS ->
                new TransactionCommand.StageOffsets(
                        id,
                        producer,
                        GroupCommandFormat.commitOf(message.getStageOffsets().getCommit(), topics),
                        message.getStageOffsets().getAddsGroup());
            case END_TRANSACTION -> {
                EndTransactionChange end = message.getEndTransaction();
                yield new TransactionCommand.EndTransaction(
                        id, producer, end.getCommit(), end.getBumpsEpoch(), end.getSpareProducerId());
            }
            case ABORT_TRANSACTION -> new TransactionCommand.AbortTransaction(id, message.getAbortTransaction());
            case COMPLETE_TRANSACTION ->
                new TransactionCommand.CompleteTransaction(id, message.getCompleteTransaction());
            case EXPIRE_ID -> new TransactionCommand.ExpireId(id, message.getExpireId());
            case CHANGE_NOT_SET ->
                throw new IOException(
                        "a change of a transaction is of a kind this broker does not know: run a newer broker");
        };
    }

    static TransactionsResult messageOf(Result.TransactionsChanged changed) {
        TransactionsResult.Builder message = TransactionsResult.newBuilder();
        for (TransactionResult result : changed.results()) {
            TransactionResultState.Builder state = message.addResultsBuilder()
                    .setProducer(TransactionFormat.messageOf(result.producer()))
                    .setNumber(result.number());
            result.refusal()
                    .ifPresent(
                            refusal -> state.setRefusal(refusal.code().number()).setMessage(refusal.message()));
        }
        return message.build();
    }

    static Result.TransactionsChanged resultOf(TransactionsResult message) {
        return new Result.TransactionsChanged(message.getResultsList().stream()
                .map(state -> state.getRefusal() == 0
                        ? new TransactionResult(
                                Optional.empty(), TransactionFormat.producerOf(state.getProducer()), state.getNumber())
                        : TransactionResult.refused(ErrorCode.ofNumber(state.getRefusal()), state.getMessage()))
                .toList());
    }

    private record Encoding(TransactionChange.Builder message, TopicTable.Builder topics)
            implements TransactionCommand.Cases<TransactionChange.Builder> {
        @Override
        public TransactionChange.Builder initProducer(TransactionCommand.InitProducer command) {
            return from(command.expected())
                    .setInitProducer(InitProducerChange.newBuilder()
                            .setTimeoutMillis(command.timeoutMillis())
                            .setSpareProducerId(command.spareProducerId()));
        }

        @Override
        public TransactionChange.Builder addPartitions(TransactionCommand.AddPartitions command) {
            AddPartitionsChange.Builder add = AddPartitionsChange.newBuilder()
                    .addAllGroups(command.groups())
                    .setVerifyOnly(command.verifyOnly());
            command.partitions().forEach(partition -> add.addPartitions(GroupFormat.messageOf(partition, topics)));
            return from(command.producer()).setAddPartitions(add);
        }

        @Override
        public TransactionChange.Builder stageOffsets(TransactionCommand.StageOffsets command) {
            return from(command.producer())
                    .setStageOffsets(StageOffsetsChange.newBuilder()
                            .setCommit(GroupCommandFormat.messageOf(command.commit(), topics))
                            .setAddsGroup(command.addsGroup()));
        }

        @Override
        public TransactionChange.Builder endTransaction(TransactionCommand.EndTransaction command) {
            return from(command.producer())
                    .setEndTransaction(EndTransactionChange.newBuilder()
                            .setCommit(command.commit())
                            .setBumpsEpoch(command.bumpsEpoch())
                            .setSpareProducerId(command.spareProducerId()));
        }

        @Override
        public TransactionChange.Builder abortTransaction(TransactionCommand.AbortTransaction command) {
            return message.setAbortTransaction(command.number());
        }

        @Override
        public TransactionChange.Builder completeTransaction(TransactionCommand.CompleteTransaction command) {
            return message.setCompleteTransaction(command.number());
        }

        @Override
        public TransactionChange.Builder expireId(TransactionCommand.ExpireId command) {
            return message.setExpireId(command.retentionMillis());
        }

        private TransactionChange.Builder from(ProducerEpoch sender) {
            return message.setProducer(TransactionFormat.messageOf(sender));
        }
    }
}
