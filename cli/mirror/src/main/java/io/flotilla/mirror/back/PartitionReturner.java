package io.flotilla.mirror.back;

import io.flotilla.client.MirrorWriter;
import io.flotilla.client.TopicPartition;
import io.flotilla.mirror.compare.RecordCursor;
import io.flotilla.mirror.source.Futures;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.mirror.source.SourceReader;
import io.flotilla.mirror.source.SourceWriter;
import io.flotilla.mirror.source.TypedRecord;
import io.flotilla.protocol.record.LogRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Copies partitions back to their former source. Threading: confined to one thread; calls block. */
public final class PartitionReturner implements AutoCloseable {
    /** The source's last record is looked for among this many offsets. */
    private static final int TAIL_OFFSETS = 1_000;

    private static final Duration FETCH_WAIT = Duration.ofMillis(5);

    private final SourceCluster source;
    private final MirrorWriter target;
    private final SourceReader reader;
    private final SourceWriter writer;

    /** The source has records that this cluster does not have at the same place, so nothing can be appended. */
    public static final class Conflict extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Conflict(TopicPartition partition, long offset) {
            super("from offset " + offset + " on or earlier, " + partition
                    + " has records in the source that this cluster does not have");
        }
    }

    /**
     * @param recordCount the number of records that were written
     * @param positions the offsets in the source of the requested positions
     */
    public record Returned(long recordCount, Bookmark bookmark, Map<Long, Long> positions) {}

    public PartitionReturner(SourceCluster source, MirrorWriter target) {
        this.source = source;
        this.target = target;
        this.reader = source.reader(FETCH_WAIT);
        this.writer = source.writer();
    }

    /**
     * Returns the first bookmark of a partition, which is at the source's end.
     *
     * @throws Conflict unless this cluster has the source's last record, or may have deleted it
     */
    public Bookmark begin(TopicPartition partition, String topicId, boolean compacted) {
        MirrorWriter.Tail tail = Futures.await(target.tail(partition));
        long start = Futures.await(source.offset(partition, SourceCluster.Bound.START));
        long end = Futures.await(source.offset(partition, SourceCluster.Bound.END));
        if (end > tail.endOffset()) {
            throw new Conflict(partition, tail.endOffset());
        }
        TypedRecord last = lastOfSource(partition, Math.max(start, end - TAIL_OFFSETS), end);
        if (last != null && last.offset() >= tail.logStartOffset()) {
            TypedRecord ours = RecordCursor.ofTarget(target, partition, last.offset(), List.of())
                    .peek(last.offset() + 1);
            if (ours == null ? !compacted : !ours.equals(last)) {
                throw new Conflict(partition, last.offset());
            }
        }
        return new Bookmark(topicId, end, end, end);
    }

    private @Nullable TypedRecord lastOfSource(TopicPartition partition, long from, long end) {
        RecordCursor theirs = RecordCursor.ofSource(reader, partition, from, source.timeout());
        try {
            TypedRecord last = null;
            for (TypedRecord record = theirs.next(end); record != null; record = theirs.next(end)) {
                last = record;
            }
            return last;
        } finally {
            reader.remove(partition);
        }
    }

    /**
     * Copies the committed records after a bookmark. Those that an interrupted run has already copied are compared instead.
     *
     * @param positions offsets of this cluster to translate
     * @param end the last stable offset in this cluster
     * @throws Conflict if the source has other records after the bookmark
     */
    public Returned copy(TopicPartition partition, Bookmark from, long start, long end, SortedSet<Long> positions) {
        long sourceEnd = Futures.await(source.offset(partition, SourceCluster.Bound.END));
        if (sourceEnd < from.sourceOffset()) {
            throw new Conflict(partition, sourceEnd);
        }
        RecordCursor ours = RecordCursor.ofTarget(target, partition, Math.max(start, from.offset()), List.of());
        RecordCursor theirs = RecordCursor.ofSource(reader, partition, from.sourceOffset(), source.timeout());
        Deque<Long> untranslated = new ArrayDeque<>(positions);
        Map<Long, Long> translated = new HashMap<>();
        Bookmark at = from;
        try {
            for (TypedRecord record = ours.next(end); record != null; record = ours.next(end)) {
                while (!untranslated.isEmpty() && untranslated.element() <= record.offset()) {
                    translated.put(untranslated.element(), at.translate(untranslated.remove()));
                }
                if (at.sourceOffset() >= sourceEnd) {
                    writer.write(partition, record.record(), at.sourceOffset());
                } else if (!isCopy(theirs.next(at.sourceOffset() + 1), record.record())) {
                    throw new Conflict(partition, at.sourceOffset());
                }
                at = at.after(record.offset());
            }
        } finally {
            reader.remove(partition);
        }
        if (at.sourceOffset() < sourceEnd) {
            throw new Conflict(partition, at.sourceOffset());
        }
        writer.flush();
        for (long position : untranslated) {
            translated.put(position, at.translate(position));
        }
        return new Returned(at.sourceOffset() - sourceEnd, at, translated);
    }

    /** A source with log append times gives its own timestamps. */
    private static boolean isCopy(@Nullable TypedRecord copy, LogRecord original) {
        return copy != null
                && Arrays.equals(copy.record().key(), original.key())
                && Arrays.equals(copy.record().value(), original.value())
                && copy.record().headers().equals(original.headers());
    }

    @Override
    public void close() {
        try (reader) {
            writer.close();
        }
    }
}
