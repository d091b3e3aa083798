package io.flotilla.broker.produce;

import io.flotilla.broker.replica.MirrorTopics;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.ValidBatch;
import io.flotilla.raftlog.partition.entry.SkipOffsets;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the partitions of mirror topics that this broker leads. Every write is conditional, so a late or repeated one, or one of
 * a second mirror, changes nothing. Every failure is reported through the future.
 *
 * <p>Threading: as {@link ProduceService}.
 */
public final class MirrorAppender {
    static final int BATCHES_MAX = 1_024;

    private final ProduceService produce;
    private final ReplicaLookup replicas;

    public MirrorAppender(ProduceService produce, ReplicaLookup replicas) {
        this.produce = produce;
        this.replicas = replicas;
    }

    /** Appends consecutive batches at their own offsets. The result covers them all; after a failure some may be stored. */
    public CompletableFuture<AppendResult> append(PartitionName name, String sourceTopicId, List<ByteBuffer> batches) {
        try {
            Partition leading = leading(name, sourceTopicId);
            Optional<Refused> refused = produce.refusalOf(name, leading);
            if (refused.isPresent()) {
                throw refused.get();
            }
            List<ValidBatch> valid = validated(batches);
            CompletableFuture<AppendResult> all = leading.append(valid.get(0));
            for (ValidBatch batch : valid.subList(1, valid.size())) {
                all = all.thenCombine(leading.append(batch), MirrorAppender::joined);
            }
            return all;
        } catch (RuntimeException failure) { // the caller relies on the future, also for bugs
            return CompletableFuture.failedFuture(failure);
        }
    }

    private Partition leading(PartitionName name, String sourceTopicId) {
        Topic topic = replicas.topicOf(name);
        MirrorTopics.requireMirrorOf(topic, sourceTopicId);
        return replicas.leading(name.boundTo(topic.id()));
    }

    private static List<ValidBatch> validated(List<ByteBuffer> batches) {
        if (batches.isEmpty() || batches.size() > BATCHES_MAX) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the request has " + batches.size() + " batches; send 1 to " + BATCHES_MAX);
        }
        List<ValidBatch> valid = batches.stream().map(ValidBatch::mirrored).toList();
        for (int i = 1; i < valid.size(); i++) {
            long expected = valid.get(i - 1).batch().lastOffset() + 1;
            if (valid.get(i).expectedEndOffset() != expected) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "batch " + i + " begins at offset " + valid.get(i).expectedEndOffset() + "; begin it at "
                                + expected + ", where the previous one ends");
            }
        }
        return valid;
    }

    private static AppendResult joined(AppendResult first, AppendResult next) {
        return new AppendResult(
                first.baseOffset(), next.lastOffset(), next.leaderEpoch(), false, next.appendTimeMillis());
    }

    /** Advances the log start offset. Above the end offset that the caller knows, that must be the log's end. */
    public CompletableFuture<?> advanceStart(
            PartitionName name, String sourceTopicId, long endOffset, long startOffset) {
        try {
            Partition leading = leading(name, sourceTopicId);
            if (endOffset < 0 || startOffset < 0 || startOffset - endOffset > SkipOffsets.OFFSETS_MAX) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "a log that ends at offset " + endOffset + " cannot start at " + startOffset
                                + "; give offsets of 0 or more, and skip at most 2^48 in one call");
            }
            return startOffset <= endOffset
                    ? leading.advanceLogStart(startOffset)
                    : leading.skipTo(endOffset, startOffset);
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }
}
