package io.flotilla.broker.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.AppendChain;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Keeps an {@link AppendChain} for each partition to which one connection produces without sequence numbers, and decides when a
 * broken one is replaced.
 *
 * <p>The protocol does not say whether a request was sent before or after its client read an error. So once the error has been
 * sent, a new chain begins with the retry of the first failed batch, which is recognized by its first record. For clients that do
 * not retry, it begins after the connection was read for {@link #DRAIN_TIME}.
 *
 * <p>A partition has an entry only while it has batches in flight or a broken chain.
 *
 * <p>Threading: safe for all threads; {@link #admit} is called in the order of the requests.
 */
public final class ProduceOrder {
    private static final Duration DRAIN_TIME = Duration.ofSeconds(1);

    private final LongSupplier readingNanos;
    private final SequenceOrder sequences = new SequenceOrder();

    @GuardedBy("this")
    private final Map<PartitionName, Pipeline> pipelines = new HashMap<>();

    @GuardedBy("this")
    private long admitted;

    @GuardedBy("this")
    private long sweptNanos;

    /** @param readingNanos a clock that stands still while the connection is not read, since requests then wait in the socket */
    public ProduceOrder(LongSupplier readingNanos) {
        this.readingNanos = readingNanos;
    }

    /** Returns the order of the connection's batches that have sequence numbers. */
    public SequenceOrder sequences() {
        return sequences;
    }

    /** Places a batch after the connection's earlier ones. The caller reports to the ticket what becomes of it. */
    public synchronized Ticket admit(PartitionName partition, ByteBuffer batch) {
        if (!AppendChain.isNeededBy(batch)) {
            return new Ticket(partition, new Pipeline(), batch, admitted++);
        }
        Pipeline pipeline = pipelines.get(partition);
        if (pipeline == null || pipeline.endsBefore(batch, readingNanos.getAsLong())) {
            pipeline = new Pipeline();
            pipelines.put(partition, pipeline);
        }
        return new Ticket(partition, pipeline, batch, admitted++);
    }

    /** Forgets partitions to which the client has stopped sending, at most once in {@link #DRAIN_TIME}. */
    private synchronized void removeDrained(long nowNanos) {
        if (nowNanos - sweptNanos >= DRAIN_TIME.toNanos()) {
            sweptNanos = nowNanos;
            pipelines.values().removeIf(pipeline -> pipeline.hasDrained(nowNanos));
        }
    }

    synchronized int partitionCount() {
        return pipelines.size();
    }

    /** Hashes key and value of the first record: clients compress, extend and stamp a batch again when they retry. */
    private static int fingerprintOf(ByteBuffer batch) {
        try {
            return RecordBatch.at(batch, batch.position())
                    .firstRecord()
                    .map(first -> 31 * Arrays.hashCode(first.key()) + Arrays.hashCode(first.value()))
                    .orElse(0);
        } catch (Refused malformed) {
            return 0;
        }
    }

    /** One batch, from its admission until its response is sent. */
    public final class Ticket {
        private final PartitionName partition;
        private final Pipeline pipeline;
        private final ByteBuffer batch;
        private final long number;

        private Ticket(PartitionName partition, Pipeline pipeline, ByteBuffer batch, long number) {
            this.partition = partition;
            this.pipeline = pipeline;
            this.batch = batch;
            this.number = number;
            pipeline.newest = number;
        }

        public AppendChain chain() {
            return pipeline.chain;
        }

        /** Reports that the append has failed, before the response is sent. */
        public void failed(Throwable cause) {
            synchronized (ProduceOrder.this) {
                if (pipeline.chain.failed(cause) && number < pipeline.firstFailed && isCurrent()) {
                    pipeline.firstFailed = number;
                    pipeline.fingerprint = fingerprintOf(batch);
                }
            }
        }

        /** Reports that the response was written to the socket, or that there is none. */
        public void responded() {
            synchronized (ProduceOrder.this) {
                if (number == pipeline.firstFailed) {
                    pipeline.errorSent = true;
                    pipeline.errorSentNanos = readingNanos.getAsLong();
                    removeDrained(pipeline.errorSentNanos);
                } else if (number == pipeline.newest && pipeline.chain.failure().isEmpty()) {
                    pipelines.remove(partition, pipeline);
                }
            }
        }

        @GuardedBy("ProduceOrder.this")
        private boolean isCurrent() {
            return pipelines.get(partition) == pipeline;
        }
    }

    /** The batches of one chain. Guarded by the enclosing instance. */
    private static final class Pipeline {
        final AppendChain chain = new AppendChain();
        long newest;
        long firstFailed = Long.MAX_VALUE;
        int fingerprint;
        boolean errorSent;
        long errorSentNanos;

        boolean endsBefore(ByteBuffer batch, long nowNanos) {
            return hasDrained(nowNanos) || (errorSent && fingerprintOf(batch) == fingerprint);
        }

        boolean hasDrained(long nowNanos) {
            return errorSent && nowNanos - errorSentNanos >= DRAIN_TIME.toNanos();
        }
    }
}
