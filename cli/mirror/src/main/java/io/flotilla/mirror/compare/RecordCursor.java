package io.flotilla.mirror.compare;

import io.flotilla.client.MirrorWriter;
import io.flotilla.client.TopicPartition;
import io.flotilla.mirror.source.Futures;
import io.flotilla.mirror.source.SourceException;
import io.flotilla.mirror.source.SourceReader;
import io.flotilla.mirror.source.TypedRecord;
import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.protocol.record.RecordBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one partition's records in order, up to an offset. Threading: confined to one thread; calls block. */
public abstract class RecordCursor {
    private final Deque<TypedRecord> fetched = new ArrayDeque<>();
    private long position;

    /** The records at the cursor's position have been deleted, or its log has been truncated. */
    public static final class OutOfRange extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OutOfRange(TopicPartition partition) {
            super("the records of " + partition + " were deleted while they were read");
        }
    }

    private RecordCursor(long from) {
        this.position = from;
    }

    /**
     * Returns a cursor over a partition of this cluster.
     *
     * @param pending batches that are about to be appended, and count as its end
     */
    public static RecordCursor ofTarget(
            MirrorWriter target, TopicPartition partition, long from, List<RecordBatch> pending) {
        return new RecordCursor(from) {
            private final Deque<RecordBatch> batches = new ArrayDeque<>();
            private boolean readsPending;

            @Override
            long fetch(long offset, Deque<TypedRecord> into) {
                if (!pending.isEmpty() && offset >= pending.get(0).baseOffset() && !readsPending) {
                    readsPending = true;
                    batches.clear();
                    pending.stream()
                            .filter(batch -> batch.lastOffset() >= offset)
                            .forEach(batches::add);
                }
                if (batches.isEmpty()) {
                    try {
                        batches.addAll(Futures.await(target.read(partition, offset)));
                    } catch (OffsetOutOfRange deleted) {
                        throw new OutOfRange(partition);
                    }
                }
                RecordBatch batch = batches.poll(); // one at a time, since it may decompress to much more
                if (batch == null) {
                    throw new OutOfRange(partition);
                }
                batch.records().stream()
                        .filter(record -> record.offset() >= offset)
                        .forEach(record -> into.add(new TypedRecord(record, batch.isLogAppendTime())));
                return batch.lastOffset() + 1;
            }
        };
    }

    /**
     * Returns a cursor over a partition of the source. The caller removes the partition from the reader afterward.
     *
     * @param timeout how long it waits for the next records
     */
    public static RecordCursor ofSource(SourceReader reader, TopicPartition partition, long from, Duration timeout) {
        reader.add(partition, from);
        return new RecordCursor(from) {
            @Override
            long fetch(long offset, Deque<TypedRecord> into) {
                Poll poll = new Poll(offset, into);
                reader.poll(timeout, poll);
                if (poll.position == offset) {
                    throw SourceException.timeout(
                            "give the records of " + partition + " from offset " + offset, timeout);
                }
                return poll.position;
            }
        };
    }

    private static final class Poll implements SourceReader.Listener {
        private final Deque<TypedRecord> into;
        private long position;

        Poll(long position, Deque<TypedRecord> into) {
            this.position = position;
            this.into = into;
        }

        @Override
        public void read(TopicPartition partition, List<TypedRecord> records, long next, long stableEnd) {
            into.addAll(records);
            position = next;
        }

        @Override
        public void outOfRange(TopicPartition partition) {
            throw new OutOfRange(partition);
        }

        @Override
        public void failed(TopicPartition partition, SourceException cause) {
            throw cause;
        }
    }

    /** Adds some records from an offset on, and returns the later offset at which to continue. */
    abstract long fetch(long offset, Deque<TypedRecord> into);

    /** Returns the next record if it is before an offset, which must not be after the log's end. */
    public @Nullable TypedRecord peek(long upTo) {
        while (fetched.isEmpty() && position < upTo) {
            position = fetch(position, fetched);
        }
        TypedRecord next = fetched.peek();
        return next != null && next.offset() < upTo ? next : null;
    }

    /** Like {@link #peek}, and moves past the record. */
    public @Nullable TypedRecord next(long upTo) {
        return peek(upTo) == null ? null : fetched.remove();
    }
}
