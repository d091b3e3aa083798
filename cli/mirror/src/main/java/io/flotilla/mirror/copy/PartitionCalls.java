package io.flotilla.mirror.copy;

import io.flotilla.client.MirrorWriter;
import io.flotilla.client.TopicPartition;
import io.flotilla.mirror.compare.Difference;
import io.flotilla.mirror.source.Futures;
import io.flotilla.mirror.source.SourceCluster;
import io.flotilla.mirror.source.SourceException;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The requests of one attempt to copy a partition.
 *
 * <p>Kafka's consumer knows topics by name, and would continue in a topic that was deleted and created again. So everything that
 * was read is written only after a later request has shown that the source's topic still has its id.
 *
 * <p>Threading: thread-safe; no call blocks.
 */
record PartitionCalls(SourceCluster source, MirrorWriter target, TopicPartition partition, String sourceId) {
    /** A larger batch has a request of its own. */
    private static final int REQUEST_BYTES_MAX = 4 << 20;

    /** Where both sides are, once the target's log start offset has followed the source's. */
    record Start(TailCheck check, long startOffset, long endOffset, long sourceEnd, long skippedOffsets) {}

    /** Fails with {@link Diverged} if the source is not the topic that was copied, or ends before the copy. */
    CompletableFuture<Start> start() {
        return target.tail(partition).thenCompose(tail -> {
            CompletableFuture<Long> sourceEnd = source.offset(partition, SourceCluster.Bound.STABLE_END);
            CompletableFuture<Long> sourceStart = source.offset(partition, SourceCluster.Bound.START);
            return CompletableFuture.allOf(sourceEnd, sourceStart)
                    .handle((both, failure) -> true) // the id is checked after a failure too, since it may be the cause
                    .thenCompose(ended -> confirmId())
                    .thenCompose(confirmed ->
                            start(tail, Math.max(tail.logStartOffset(), sourceStart.join()), sourceEnd.join()));
        });
    }

    /** @param sourceStart not below the target's; Kafka's own can move back when its leader changes */
    private CompletableFuture<Start> start(MirrorWriter.Tail tail, long sourceStart, long sourceEnd) {
        long end = tail.endOffset();
        if (sourceEnd < end) {
            throw Diverged.at(new Difference(sourceEnd, Difference.Kind.SHORTER), partition.topic());
        }

        long skipped = end == 0 ? 0 : Math.max(0, sourceStart - end);
        Start start = new Start(
                new TailCheck(tail, sourceStart), sourceStart, Math.max(end, sourceStart), sourceEnd, skipped);
        CompletableFuture<Void> advanced = CompletableFuture.completedFuture(null);
        for (long from = end, reached = tail.logStartOffset(); reached < sourceStart; from = reached) {
            long knownEnd = from;
            long next = sourceStart - from > MirrorWriter.SKIPPED_OFFSETS_MAX
                    ? from + MirrorWriter.SKIPPED_OFFSETS_MAX
                    : sourceStart;
            advanced = advanced.thenCompose(done -> target.advanceStart(partition, sourceId, knownEnd, next));
            reached = next;
        }
        return advanced.thenApply(done -> start);
    }

    /**
     * Appends batches, and then advances the log start offset.
     *
     * @param endOffset the end offset after the batches
     * @param startOffset at most {@code endOffset}
     */
    CompletableFuture<Void> write(List<RecordBatch> batches, long endOffset, OptionalLong startOffset) {
        CompletableFuture<Void> written = confirmId();
        for (List<RecordBatch> request : requestsOf(batches)) {
            written = written.thenCompose(done -> append(request));
        }
        return startOffset.isEmpty()
                ? written
                : written.thenCompose(
                        done -> target.advanceStart(partition, sourceId, endOffset, startOffset.getAsLong()));
    }

    private CompletableFuture<Void> append(List<RecordBatch> request) {
        RecordBatch first = request.get(0);
        if (first.sizeInBytes() > MirroredTopic.BATCH_BYTES_LIMIT) { // the broker would not even read the request
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the record at offset " + first.lastOffset() + " has " + first.sizeInBytes()
                            + " bytes with the codec " + first.compression()
                            + ", and the limit is 16 MiB; try --compression zstd, or delete the records up to it in the source");
        }
        return target.append(partition, sourceId, request);
    }

    static List<List<RecordBatch>> requestsOf(List<RecordBatch> batches) {
        List<List<RecordBatch>> requests = new ArrayList<>();
        List<RecordBatch> last = new ArrayList<>();
        long bytes = 0;
        for (RecordBatch batch : batches) {
            bytes += batch.sizeInBytes();
            if (requests.isEmpty() || bytes > REQUEST_BYTES_MAX || last.size() == MirrorWriter.BATCHES_MAX) {
                last = new ArrayList<>();
                requests.add(last);
                bytes = batch.sizeInBytes();
            }
            last.add(batch);
        }
        return requests;
    }

    private CompletableFuture<Void> confirmId() {
        return source.describe(partition.topic()).handle((topic, failure) -> {
            if (failure != null) {
                throw Futures.causeOf(failure) instanceof SourceException known
                                && known.kind() == SourceException.Kind.UNKNOWN_TOPIC
                        ? Diverged.deleted(partition.topic())
                        : new CompletionException(failure);
            }
            if (!topic.id().equals(sourceId)) {
                throw Diverged.recreated(partition.topic());
            }
            return null;
        });
    }
}
