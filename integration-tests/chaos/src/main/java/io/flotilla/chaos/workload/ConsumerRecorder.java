package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import io.flotilla.chaos.port.ReceivedRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records one consumer's positions and polls in the history.
 *
 * <p>Threading: confined to the consumer's thread.
 */
final class ConsumerRecorder {
    private final Recorder recorder;
    private final ValueCodec valueCodec;
    private final int consumer;
    private final Map<PartitionName, Long> positions = new LinkedHashMap<>();

    ConsumerRecorder(Recorder recorder, ValueCodec valueCodec) {
        this.recorder = recorder;
        this.valueCodec = valueCodec;
        this.consumer = recorder.nextProcess();
    }

    int consumer() {
        return consumer;
    }

    /** Next offsets by partition, as far as known. */
    Map<PartitionName, Long> positions() {
        return positions;
    }

    void set(PartitionName partition, long offset) {
        positions.put(partition, offset);
        recorder.write(nanos -> new Event.PositionSet(nanos, consumer, partition, offset));
    }

    /** Forgets a partition that is read no more. */
    void drop(PartitionName partition) {
        positions.remove(partition);
    }

    /** @param startNanos when the poll began, in the time of the run */
    void polled(long startNanos, List<ReceivedRecord> received) {
        Map<PartitionName, Records> byPartition = new LinkedHashMap<>();
        received.forEach(one -> {
            valueCodec.add(byPartition.computeIfAbsent(one.partition(), any -> new Records()), one);
            positions.put(one.partition(), one.offset() + 1);
        });
        byPartition.forEach((partition, records) ->
                recorder.write(nanos -> new Event.Polled(nanos, startNanos, consumer, partition, records)));
        recorder.count("records read", received.size());
    }
}
