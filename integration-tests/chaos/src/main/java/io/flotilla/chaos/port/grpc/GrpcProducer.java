package io.flotilla.chaos.port.grpc;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ProducerPort;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.protocol.record.RecordHeader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The SDK's producers are idempotent always. */
final class GrpcProducer implements ProducerPort {
    private final Producer producer;

    GrpcProducer(Producer producer) {
        this.producer = producer;
    }

    @Override
    public CompletableFuture<CallResult<Long>> send(PartitionName partition, byte[] key, byte[] value) {
        return send(ProducerRecord.of(GrpcClientFactory.partition(partition), key, value));
    }

    @Override
    public CompletableFuture<CallResult<Long>> sendTombstone(PartitionName partition, byte[] key, byte[] id) {
        return send(ProducerRecord.of(GrpcClientFactory.partition(partition), key, null)
                .withHeaders(List.of(new RecordHeader(TOMBSTONE_HEADER, id))));
    }

    private CompletableFuture<CallResult<Long>> send(ProducerRecord record) {
        CompletableFuture<io.flotilla.client.RecordMetadata> sent;
        try {
            sent = producer.send(record);
        } catch (IllegalStateException closed) {
            return CompletableFuture.completedFuture(CallResult.fail("the producer is closed"));
        }
        return sent.handle((metadata, failure) ->
                failure == null ? CallResult.ok(metadata.offset()) : GrpcErrors.<Long>ofSend(failure));
    }

    @Override
    public boolean isIdempotent() {
        return true;
    }

    @Override
    public void close(Duration timeout) {
        producer.close(timeout);
    }
}
