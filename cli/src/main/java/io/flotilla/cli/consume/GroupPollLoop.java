package io.flotilla.cli.consume;

import io.flotilla.cli.output.RecordPrinter;
import io.flotilla.client.CommittedOffset;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.GroupConsumer;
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
 * Polls as a member of a consumer group until the record limit is reached or {@link #stop()} is called, and commits the
 * records that were printed.
 *
 * <p>Threading: {@link #run()} runs on one thread; any thread may call {@link #stop()}.
 */
final class GroupPollLoop implements PollLoop {
    private static final Duration POLL_WAIT = Duration.ofMillis(500);

    private final GroupConsumer consumer;
    private final RecordPrinter sink;
    private final long recordsMax;
    private final SortedMap<TopicPartition, Long> nextOffsets = new TreeMap<>();
    private long recordsRead;
    private volatile boolean stopped;

    /**
     * @param consumer   auto-commits the records of earlier polls; the caller closes it
     * @param recordsMax the maximum number of records to read, at least 1
     */
    GroupPollLoop(GroupConsumer consumer, RecordPrinter sink, long recordsMax) {
        this.consumer = consumer;
        this.sink = sink;
        this.recordsMax = recordsMax;
    }

    @Override
    public void run() throws IOException {
        List<ConsumerRecord> records = List.of();
        int printed = 0;
        while (!stopped && recordsRead < recordsMax) {
            records = poll();
            printed = (int) Math.min(records.size(), recordsMax - recordsRead);
            for (ConsumerRecord record : records.subList(0, printed)) {
                sink.write(record);
            }
            boolean outputOpen = sink.flush();
            recordsRead += printed;
            if (!outputOpen) { // the last records may not have been delivered
                return;
            }
            records.subList(0, printed).forEach(record -> nextOffsets.put(record.partition(), record.offset() + 1));
        }
        if (printed == records.size()) {
            consumer.commit();
        } else {
            commitBefore(records, printed);
        }
    }

    /**
     * Commits the partitions of the last poll, each up to its first record that was not printed. Closing the consumer commits the
     * others. Offsets remembered from earlier polls are not used: another member may have read the partition since.
     */
    private void commitBefore(List<ConsumerRecord> lastPoll, int printed) {
        Map<TopicPartition, Long> next = new HashMap<>();
        lastPoll.forEach(record -> next.computeIfAbsent(record.partition(), consumer::position));
        lastPoll.subList(printed, lastPoll.size())
                .forEach(unprinted -> next.merge(unprinted.partition(), unprinted.startOffset(), Math::min));
        Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        next.forEach((partition, offset) -> offsets.put(partition, CommittedOffset.of(offset)));
        consumer.commit(offsets);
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

    /** The offsets from which the group resumes. */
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
}
