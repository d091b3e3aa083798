package io.flotilla.chaos.port.grpc;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ConditionalPort;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.EndOffsetMismatch;
import io.flotilla.protocol.error.LogException;
import java.util.List;

/** The SDK's conditional appends. Any error but a mismatch is an unknown outcome, since an earlier attempt may have been stored. */
final class GrpcConditional implements ConditionalPort {
    private final FlotillaClient client;

    GrpcConditional(FlotillaClient client) {
        this.client = client;
    }

    @Override
    public CallResult<Response> appendAt(
            PartitionName partition, long expectedEndOffset, byte[] key, List<byte[]> values) {
        TopicPartition target = GrpcClientFactory.partition(partition);
        List<ProducerRecord> records = values.stream()
                .map(value -> ProducerRecord.of(target, key, value))
                .toList();
        try {
            return CallResult.ok(new Response(true, client.appendAt(target, expectedEndOffset, records)));
        } catch (EndOffsetMismatch mismatch) {
            return CallResult.ok(new Response(false, mismatch.endOffset()));
        } catch (LogException failure) {
            return CallResult.info(GrpcErrors.text(failure));
        }
    }
}
