package io.flotilla.broker.grpc.data;

import io.flotilla.broker.replica.PartitionName;
import io.flotilla.raftlog.partition.Partition;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;

/** A partition assigned to a read stream: its position, and whether it is queued as possibly having new records. */
final class AssignedPartition implements AutoCloseable {
    private final PartitionName name;
    private final long assignmentId;
    private final Partition partition;
    private final AtomicBoolean queued = new AtomicBoolean();
    private final Queue<AssignedPartition> candidates;
    private final Partition.Listening listening;
    private volatile boolean closed;

    // Confined to the session's task.
    private long nextOffset;

    /**
     * @param name bound to the topic of the replica
     * @param candidates the queue to which the partition adds itself on each change
     * @param wake called after that
     */
    AssignedPartition(
            PartitionName name,
            long assignmentId,
            long offset,
            Partition partition,
            Queue<AssignedPartition> candidates,
            Runnable wake) {
        this.name = name;
        this.assignmentId = assignmentId;
        this.nextOffset = offset;
        this.partition = partition;
        this.candidates = candidates;
        this.listening = partition.listen(() -> {
            enqueue();
            wake.run();
        });
    }

    /** Adds the partition to the tail of the queue, unless it is already queued. */
    void enqueue() {
        if (!closed && queued.compareAndSet(false, true)) {
            candidates.add(this);
        }
    }

    /** Records that it left the queue, so that the next change queues it again. */
    void dequeued() {
        queued.set(false);
    }

    boolean isClosed() {
        return closed;
    }

    PartitionName name() {
        return name;
    }

    long assignmentId() {
        return assignmentId;
    }

    Partition partition() {
        return partition;
    }

    long nextOffset() {
        return nextOffset;
    }

    void advanceTo(long offset) {
        nextOffset = offset;
    }

    @Override
    public void close() {
        closed = true;
        listening.close();
    }
}
