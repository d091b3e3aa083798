package io.flotilla.chaos.quickstart;

import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import io.flotilla.chaos.history.RunClock;
import io.flotilla.chaos.history.SendStatistics;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.ProducerRecord;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.record.KeyHash;
import io.flotilla.protocol.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Records the history of the lines and has the {@link Checker} check it. Keys and values are sent unchanged, so a
 * header identifies a line by its number, and a digest shows whether it has changed.
 *
 * <p>Threading: one thread sends, reads and checks; any thread may note answers and ask for counts.
 */
final class LineHistory implements AutoCloseable {
    private static final String HEADER = "quickstart.line";
    private static final int PRODUCER = 1;

    private final Path directory;
    private final Recorder recorder;
    private final long[] digests;
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Map<String, Long> failures = new ConcurrentHashMap<>();
    private long read;
    private long changed;

    /** Counts the outcomes of the lines. The {@code changed} ones were read with different bytes than were sent. */
    record Tally(
            long sent, long acknowledged, long read, long changed, Duration longestSilence, CheckReport checkReport) {
        boolean passed() {
            return checkReport.passes() && changed == 0 && acknowledged == sent;
        }
    }

    private LineHistory(Path directory, Recorder recorder, long[] digests) {
        this.directory = directory;
        this.recorder = recorder;
        this.digests = digests;
    }

    /** Begins the history of so many lines in a directory, which is made if it is missing. */
    static LineHistory open(Path directory, long lineCount) {
        long[] digests = new long[Math.toIntExact(lineCount)];
        Recorder recorder = Recorder.open(directory, "lines", new RunClock());
        recorder.write(nanos -> new Event.RunStarted(
                nanos, Event.RunStarted.FORMAT, 0, "quickstart", Demonstration.REPLICAS, new TreeMap<>()));
        recorder.write(nanos -> new Event.ProducerOpened(nanos, PRODUCER, PRODUCER, true));
        return new LineHistory(directory, recorder, digests);
    }

    /**
     * Notes that the next line is sent now, and returns its record. The first line has number 0.
     *
     * @throws IllegalStateException if there are more lines than were counted
     */
    ProducerRecord sending(byte[] key, byte[] line) {
        int number = sent.getAndIncrement();
        if (number >= digests.length) {
            throw new IllegalStateException(
                    "the input grew beyond " + digests.length + " lines while it was read; send a copy of it");
        }
        digests[number] = ContentDigest.of(key, line);
        PartitionName partitionName = partitionName(KeyHash.partitionOf(key, Demonstration.PARTITIONS));
        recorder.write(nanos ->
                new Event.SendInvoked(nanos, number + 1L, PRODUCER, partitionName, PRODUCER, number, line.length));
        byte[] name = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        return ProducerRecord.of(Demonstration.TOPIC, key, line).withHeaders(List.of(new RecordHeader(HEADER, name)));
    }

    void acknowledgedAt(long number, long offset) {
        recorder.write(nanos -> new Event.SendCompleted(nanos, number + 1, PRODUCER, Outcome.OK, offset, ""));
        acknowledged.incrementAndGet();
    }

    /** Notes a line that has failed, and may be stored all the same. */
    void failed(long number, Throwable failure) {
        String error = failure instanceof LogException known ? known.code().name() : failure.toString();
        recorder.write(nanos -> new Event.SendCompleted(nanos, number + 1, PRODUCER, Outcome.INFO, -1, error));
        failures.merge(error, 1L, Long::sum);
    }

    long sent() {
        return sent.get();
    }

    long acknowledged() {
        return acknowledged.get();
    }

    /** Counts the lines that have failed, by error code. */
    Map<String, Long> failures() {
        return Map.copyOf(failures);
    }

    /** Notes the next records of the last read. */
    void read(List<ConsumerRecord> polled) {
        Map<PartitionName, Records> byPartition = new HashMap<>();
        for (ConsumerRecord record : polled) {
            int number = numberOf(record);
            if (number >= 0 && digests[number] != ContentDigest.of(record.key(), record.value())) {
                changed++;
            }
            byPartition
                    .computeIfAbsent(partitionName(record.partition().partition()), any -> new Records())
                    .add(record.offset(), number < 0 ? Records.FOREIGN : PRODUCER, number, 0);
        }
        read += polled.size();
        byPartition.forEach((partitionName, records) -> recorder.write(
                nanos -> new Event.FinalRead(nanos, partitionName, Event.FinalRead.FROM_LEADER, records)));
    }

    /** Returns -1 for a record that names no line that was sent. */
    private int numberOf(ConsumerRecord record) {
        List<RecordHeader> headers = record.headers();
        byte[] name = headers.size() == 1 && headers.get(0).key().equals(HEADER)
                ? headers.get(0).value()
                : null;
        long number = name == null || name.length != Long.BYTES
                ? -1
                : ByteBuffer.wrap(name).getLong();
        return number >= 0 && number < sent() ? (int) number : -1;
    }

    /** Notes that a partition was read up to its end. */
    void readTo(int partition, long end) {
        recorder.write(nanos ->
                new Event.FinalBounds(nanos, partitionName(partition), Event.FinalRead.FROM_LEADER, 0, end, ""));
    }

    /** Ends the history and checks it. */
    Tally check() {
        recorder.write(nanos -> new Event.PhaseBegan(nanos, "ended"));
        recorder.close();
        return new Tally(
                sent(),
                acknowledged(),
                read,
                changed,
                SendStatistics.of(directory).longestSilence(),
                Checker.check(directory, CheckerSettings.safetyOnly()));
    }

    @Override
    public void close() {
        recorder.close();
    }

    private static PartitionName partitionName(int partition) {
        return new PartitionName(Demonstration.TOPIC, partition);
    }
}
