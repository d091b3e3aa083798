package io.flotilla.cli.consume;

import io.flotilla.cli.output.RecordPrinter;
import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.WakeupException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Polls manually assigned partitions until each has reached its stop offset, the record limit is reached, or
 * {@link #stop()} is called.
 *
 * <p>Threading: {@link #run()} runs on one thread; any thread may call {@link #stop()}.
 */
final class AssignedPollLoop implements PollLoop {
    /** The poll timeout, which bounds how long it takes to notice that all partitions are finished. */
    private static final Duration POLL_WAIT = Duration.ofMillis(500);

    private final Consumer consumer;
    private final RecordPrinter sink;
    private final Map<TopicPartition, Long> stops;
    private final boolean follows;
    private final long recordsMax;
    private final SortedMap<TopicPartition, Long> nextOffsets = new TreeMap<>();
    private long recordsRead;
    private volatile boolean stopped;

    /**
     * @param consumer   already assigned; the caller closes it
     * @param stops      the exclusive stop offset of each assigned partition; empty to follow indefinitely
     * @param recordsMax the maximum number of records to read, at least 1
     */
    AssignedPollLoop(Consumer consumer, RecordPrinter sink, Map<TopicPartition, Long> stops, long recordsMax) {
        this.consumer = consumer;
        this.sink = sink;
        this.stops = new HashMap<>(stops);
        this.follows = stops.isEmpty();
        this.recordsMax = recordsMax;
    }

    @Override
    public void run() throws IOException {
        leaveFinishedPartitions();
        boolean outputOpen = true;
        while (outputOpen && !stopped && recordsRead < recordsMax && (follows || !stops.isEmpty())) {
            SortedMap<TopicPartition, Long> printed = new TreeMap<>();
            long count = 0;
            for (ConsumerRecord record : poll()) {
                if (recordsRead + count < recordsMax && isWanted(record)) {
                    sink.write(record);
                    count++;
                    printed.put(record.partition(), record.offset() + 1);
                }
            }
            outputOpen = sink.flush();
            recordsRead += count;
            nextOffsets.putAll(printed);
            leaveFinishedPartitions();
        }
    }

    @Override
    public void stop() {
        stopped = true;
        consumer.wakeup();
    }

    @Override
    public long recordsRead() {
        return recordsRead;
    }

    @Override
    public SortedMap<TopicPartition, Long> nextOffsets() {
        return nextOffsets;
    }

    private List<ConsumerRecord> poll() {
        try {
            return consumer.poll(POLL_WAIT);
        } catch (WakeupException stop) {
            return List.of();
        }
    }

    private boolean isWanted(ConsumerRecord record) {
        Long stop = stops.get(record.partition());
        return follows || (stop != null && record.offset() < stop);
    }

    /**
     * Compares positions rather than the records read, because some offsets before the stop offset may have no record.
     */
    private void leaveFinishedPartitions() {
        List<TopicPartition> finished = stops.entrySet().stream()
                .filter(stop -> consumer.position(stop.getKey()) >= stop.getValue())
                .map(Map.Entry::getKey)
                .toList();
        if (!finished.isEmpty()) {
            consumer.pause(finished);
            stops.keySet().removeAll(finished);
        }
    }
}
