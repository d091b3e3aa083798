package io.flotilla.chaos.workload.conditional;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ConditionalPort;
import io.flotilla.chaos.workload.ClientThreads;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.chaos.workload.ValueCodec;
import io.flotilla.chaos.workload.WorkloadContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Appends to one partition at the end offset of its last response, once in each round. The rounds of all writers begin at the same
 * moments, so that they race even at a low rate. After an unknown outcome it continues as a new producer and process.
 *
 * <p>Threading: confined to its client thread.
 */
final class RacingWriter implements ClientThreads.Step {
    static final int RECORDS_MAX = 4;

    private static final int PAYLOAD_BYTES_MAX = 256;

    /** One append in so many expects an offset beyond the end. */
    private static final int BEYOND_END_ONE_IN = 20;

    /** Far enough that the partition never gets there, where a delayed first attempt of the refused append would succeed. */
    private static final long BEYOND_END_OFFSETS = 1L << 40;

    /** The longest wait, so that the thread notices soon that it should stop. */
    private static final long WAIT_NANOS_MAX = 500_000_000;

    private final Recorder recorder;
    private final ValueCodec valueCodec;
    private final ConditionalPort port;
    private final PartitionName partition;
    private final long roundNanos;
    private final SplittableRandom random;
    private long endOffset;
    private int process;
    private int producer;
    private long sequence;
    private boolean inDoubt = true;

    RacingWriter(
            WorkloadContext context,
            ConditionalPort port,
            PartitionName partition,
            Duration round,
            SplittableRandom random) {
        this.recorder = context.recorder();
        this.valueCodec = context.values();
        this.port = port;
        this.partition = partition;
        this.roundNanos = round.toNanos();
        this.random = random;
    }

    @Override
    public void run() throws InterruptedException {
        long waitNanos = roundNanos - recorder.nanos() % roundNanos;
        if (waitNanos > WAIT_NANOS_MAX) {
            TimeUnit.NANOSECONDS.sleep(WAIT_NANOS_MAX / 2); // half, so that it cannot oversleep the round's beginning
            return;
        }
        TimeUnit.NANOSECONDS.sleep(waitNanos);
        if (inDoubt) {
            startNewProducer();
        }
        append(random.nextInt(BEYOND_END_ONE_IN) == 0 ? endOffset + BEYOND_END_OFFSETS : endOffset);
    }

    private void startNewProducer() {
        inDoubt = false;
        process = recorder.nextProcess();
        producer = recorder.nextProducer();
        sequence = 0;
        recorder.write(nanos -> new Event.ProducerOpened(nanos, process, producer, true));
    }

    private void append(long expectedEndOffset) {
        int records = 1 + random.nextInt(RECORDS_MAX);
        long[] ops = LongStream.generate(recorder::nextOp).limit(records).toArray();
        byte[] key = ValueCodec.key(0);
        List<byte[]> values = new ArrayList<>();
        recorder.write(nanos -> new Event.ConditionalInvoked(
                nanos, process, partition, producer, sequence, records, expectedEndOffset));
        for (long op : ops) {
            byte[] value = valueCodec.value(producer, sequence, key, random.nextInt(PAYLOAD_BYTES_MAX + 1), random);
            recorder.write(
                    nanos -> new Event.SendInvoked(nanos, op, process, partition, producer, sequence, value.length));
            values.add(value);
            sequence++;
        }
        CallResult<ConditionalPort.Response> result = port.appendAt(partition, expectedEndOffset, key, values);
        if (!result.isOk()) {
            inDoubt = true;
            complete(ops, Outcome.INFO, -1, result.error());
            return;
        }
        endOffset = result.get().endOffset();
        if (result.get().appended()) {
            complete(ops, Outcome.OK, endOffset, "");
        } else {
            complete(ops, Outcome.FAIL, endOffset, Event.SendCompleted.END_OFFSET_MISMATCH);
        }
    }

    private void complete(long[] ops, Outcome outcome, long reportedEndOffset, String error) {
        recorder.write(nanos -> new Event.ConditionalCompleted(nanos, process, outcome, reportedEndOffset));
        for (int i = 0; i < ops.length; i++) {
            long op = ops[i];
            long offset = outcome == Outcome.OK ? reportedEndOffset - ops.length + i : -1;
            recorder.write(nanos -> new Event.SendCompleted(nanos, op, process, outcome, offset, error));
            recorder.count("send", outcome);
        }
    }
}
