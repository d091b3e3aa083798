package io.flotilla.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.MirrorWriter;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.MirrorBatchBuilder;
import io.flotilla.protocol.record.RecordBatch;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionCallsTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 4_000})
    void shouldSplitTenTimesTheBatchesAndBytesOfARequest(int valueBytes) {
        int count = 10 * MirrorWriter.BATCHES_MAX;
        MirrorBatchBuilder builder = new MirrorBatchBuilder(0, Compression.NONE, 1);
        IntStream.range(0, count)
                .forEach(offset ->
                        builder.add(new LogRecord(offset, 0, null, new byte[2 * valueBytes], List.of()), false));
        List<RecordBatch> batches = builder.takeUpTo(count);

        List<List<RecordBatch>> requests = PartitionCalls.requestsOf(batches);

        assertThat(requests.stream().flatMap(List::stream).toList())
                .isEqualTo(batches)
                .hasSize(count);
        assertThat(requests).hasSizeBetween(10, 20).allSatisfy(request -> {
            assertThat(request).hasSizeBetween(1, MirrorWriter.BATCHES_MAX);
            assertThat(request.stream().mapToInt(RecordBatch::sizeInBytes).sum())
                    .isLessThanOrEqualTo(4 << 20);
        });
    }
}
