package io.flotilla.metadata.store;

import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.Transaction;
import io.flotilla.metadata.transaction.TransactionState;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.metadata.v1.ProducerEpochState;
import io.flotilla.metadata.v1.StagedOffsetsState;
import io.flotilla.metadata.v1.TransactionEntryState;
import io.flotilla.metadata.v1.TransactionsState;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Encodes and decodes transactional ids as {@code flotilla.metadata.v1.TransactionsState}. Equal states give equal bytes. */
final class TransactionFormat {
    private TransactionFormat() {}

    static TransactionsState messageOf(Transactions transactions) {
        TopicTable.Builder topics = new TopicTable.Builder();
        TransactionsState.Builder message = TransactionsState.newBuilder();
        transactions.all().forEach(transaction -> message.addTransactions(messageOf(transaction, topics)));
        return message.addAllTopicIds(topics.table()).build();
    }

    private static TransactionEntryState messageOf(Transaction transaction, TopicTable.Builder topics) {
        TransactionEntryState.Builder message = TransactionEntryState.newBuilder()
                .setId(transaction.id())
                .setProducer(messageOf(transaction.producer()))
                .setPrevious(messageOf(transaction.previous()))
                .setTimeoutMillis(transaction.timeoutMillis())
                .setState(transaction.state().number())
                .setNumber(transaction.number())
                .setMarker(messageOf(transaction.marker()))
                .setStartMillis(transaction.startMillis())
                .setUsedMillis(transaction.usedMillis());
        transaction.partitions().stream()
                .sorted(GroupMember.ORDER)
                .forEach(partition -> message.addPartitions(GroupFormat.messageOf(partition, topics)));
        new TreeMap<>(transaction.offsets()).forEach((group, offsets) -> {
            StagedOffsetsState.Builder staged = message.addOffsetsBuilder().setGroup(group);
            offsets.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey(GroupMember.ORDER))
                    .forEach(offset ->
                            staged.addOffsets(GroupFormat.messageOf(offset.getKey(), offset.getValue(), topics)));
        });
        return message.build();
    }

    static Transactions transactionsOf(TransactionsState message) {
        TopicTable topics = TopicTable.of(message.getTopicIdsList());
        Transactions transactions = Transactions.NONE;
        for (TransactionEntryState entry : message.getTransactionsList()) {
            transactions = transactions.with(transactionOf(entry, topics));
        }
        return transactions;
    }

    private static Transaction transactionOf(TransactionEntryState message, TopicTable topics) {
        Map<String, Map<PartitionId, CommittedOffset>> offsets = new HashMap<>();
        for (StagedOffsetsState staged : message.getOffsetsList()) {
            offsets.put(
                    staged.getGroup(),
                    staged.getOffsetsList().stream()
                            .collect(Collectors.toUnmodifiableMap(
                                    offset -> GroupFormat.partitionOf(offset, topics), GroupFormat::offsetOf)));
        }
        return new Transaction(
                message.getId(),
                producerOf(message.getProducer()),
                producerOf(message.getPrevious()),
                message.getTimeoutMillis(),
                TransactionState.ofNumber(message.getState()),
                message.getNumber(),
                producerOf(message.getMarker()),
                Set.copyOf(GroupFormat.partitionsOf(message.getPartitionsList(), topics)),
                offsets,
                message.getStartMillis(),
                message.getUsedMillis());
    }

    static ProducerEpochState messageOf(ProducerEpoch producer) {
        return ProducerEpochState.newBuilder()
                .setProducerIdPlusOne(producer.producerId() + 1)
                .setEpochPlusOne(producer.epoch() + 1)
                .build();
    }

    static ProducerEpoch producerOf(ProducerEpochState message) {
        ProducerEpoch producer =
                new ProducerEpoch(message.getProducerIdPlusOne() - 1, (short) (message.getEpochPlusOne() - 1));
        return producer.equals(ProducerEpoch.NONE) ? ProducerEpoch.NONE : producer; // shared by most ids
    }
}
