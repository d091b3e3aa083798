package io.flotilla.broker.kafka.codec;

import io.flotilla.raftlog.segment.LogSlice;
import io.flotilla.thirdparty.kafka.common.record.internal.BaseRecords;
import io.flotilla.thirdparty.kafka.common.record.internal.RecordsSend;
import java.util.List;

/**
 * A partition's records in a response, which {@link ResponseEncoder} sends without copying.
 *
 * @param spans consecutive; the response's creator closes them once it has been sent
 */
public record SpanRecords(List<LogSlice> spans) implements BaseRecords {
    @Override
    public int sizeInBytes() {
        return spans.stream().mapToInt(LogSlice::sizeInBytes).sum();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("the connection is not a Kafka connection");
    }
}
