package io.flotilla.broker.peer.transaction;

import io.flotilla.broker.internal.v1.PartitionMarker;
import io.flotilla.broker.internal.v1.PartitionTransaction;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.broker.transaction.Marker;
import io.flotilla.protocol.record.TransactionMarker;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.rules.OpenTransaction;

/** Converts between the values of transactions and the messages between brokers. */
public final class TransactionMessages {
    private TransactionMessages() {}

    public static PartitionTransaction messageOf(PartitionId partition, OpenTransaction open) {
        return PartitionTransaction.newBuilder()
                .setTopicId(partition.topicId().toString())
                .setPartition(partition.partition())
                .setProducerId(open.producerId())
                .setEpoch(open.epoch())
                .setNumber(open.number())
                .setFirstOffset(open.firstOffset())
                .setEndOffset(open.endOffset())
                .setStartMillis(open.startMillis())
                .build();
    }

    public static PartitionId partitionOf(PartitionTransaction message) {
        return new PartitionId(InternalRequests.topicIdOf(message.getTopicId()), message.getPartition());
    }

    public static OpenTransaction transactionOf(PartitionTransaction message) {
        return new OpenTransaction(
                message.getProducerId(),
                (short) message.getEpoch(),
                message.getNumber(),
                message.getFirstOffset(),
                message.getEndOffset(),
                message.getStartMillis());
    }

    public static PartitionMarker messageOf(Marker marker) {
        TransactionMarker content = marker.content();
        return PartitionMarker.newBuilder()
                .setTopicId(marker.partition().topicId().toString())
                .setPartition(marker.partition().partition())
                .setIncarnation(marker.incarnation())
                .setProducerId(content.producerId())
                .setEpoch(content.producerEpoch())
                .setCommit(content.commit())
                .setCoordinatorEpoch(content.coordinatorEpoch())
                .setNumber(marker.number())
                .setBackupRound(marker.backupRound())
                .build();
    }

    public static Marker markerOf(PartitionMarker message) {
        return new Marker(
                new PartitionId(InternalRequests.topicIdOf(message.getTopicId()), message.getPartition()),
                message.getIncarnation(),
                new TransactionMarker(
                        message.getProducerId(),
                        (short) message.getEpoch(),
                        message.getCommit(),
                        message.getCoordinatorEpoch()),
                message.getNumber(),
                message.getBackupRound());
    }
}
