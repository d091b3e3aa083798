package io.flotilla.suite.differential.request;

import io.flotilla.protocol.record.Compression;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.AddOffsetsToTxnRequestData;
import io.flotilla.thirdparty.kafka.common.message.AddPartitionsToTxnRequestData;
import io.flotilla.thirdparty.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.flotilla.thirdparty.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import io.flotilla.thirdparty.kafka.common.message.DescribeTransactionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.EndTxnRequestData;
import io.flotilla.thirdparty.kafka.common.message.InitProducerIdRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import io.flotilla.thirdparty.kafka.common.message.TxnOffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersRequestData;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.flotilla.thirdparty.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import java.nio.ByteBuffer;
import java.util.List;

/** Builds the requests of one transactional producer in one epoch. */
public record TransactionRequests(String id, long producerId, short epoch) {
    private static final int ATTRIBUTES_LOW_AT = 22;
    private static final int TRANSACTIONAL = 0x10;

    public static InitProducerIdRequestData init(String id) {
        return new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(60_000);
    }

    public InitProducerIdRequestData resume() {
        return init(id).setProducerId(producerId).setProducerEpoch(epoch);
    }

    public TransactionRequests inEpoch(int other) {
        return new TransactionRequests(id, producerId, (short) other);
    }

    public AddPartitionsToTxnRequestData add(String topic, Integer... partitions) {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        topics.add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(partitions)));
        return new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(producerId)
                .setV3AndBelowProducerEpoch(epoch)
                .setV3AndBelowTopics(topics);
    }

    /** Returns a request with two records for partition 0. */
    public ProduceRequestData produce(RecordingClient client, int version, String topic, int sequence) {
        ByteBuffer batch = Batches.with(
                Batches.of(Compression.NONE, 2, producerId, epoch, sequence), ATTRIBUTES_LOW_AT, TRANSACTIONAL);
        return DataRequests.produce(client, version, topic, 0, Batches.withValidCrc(batch))
                .setTransactionalId(id);
    }

    /** The group has the name of the transactional id. */
    public AddOffsetsToTxnRequestData addGroup() {
        return new AddOffsetsToTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(id);
    }

    public TxnOffsetCommitRequestData offset(String topic, long offset) {
        return new TxnOffsetCommitRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(id)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    public EndTxnRequestData end(boolean commit) {
        return new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setCommitted(commit);
    }

    public DescribeTransactionsRequestData describe() {
        return new DescribeTransactionsRequestData().setTransactionalIds(List.of(id));
    }

    public WriteTxnMarkersRequestData abortMarker(String topic) {
        return new WriteTxnMarkersRequestData()
                .setMarkers(List.of(new WritableTxnMarker()
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch)
                        .setTransactionResult(false)
                        .setCoordinatorEpoch(Integer.MAX_VALUE)
                        .setTopics(List.of(
                                new WritableTxnMarkerTopic().setName(topic).setPartitionIndexes(List.of(0))))));
    }
}
