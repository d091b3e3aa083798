package io.flotilla.archive.upload;

import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.context.Problems;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.replica.ArchivableReplica;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Finds the partitions that this broker leads and that have something to archive, and runs one upload at a time for each.
 *
 * <p>Threading: one thread at a time calls {@link #scan}; uploads run on the executor.
 */
public final class Archiver {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final ArchiveContext context;
    private final Supplier<List<ArchivableReplica>> replicas;
    private final Executor uploads;

    /** The partitions with a queued or running upload, which bounds the executor's queue. */
    private final Set<PartitionId> busy = ConcurrentHashMap.newKeySet();

    private final Map<PartitionId, Long> failedNanos = new ConcurrentHashMap<>();
    private volatile long unarchivedBytes;

    public Archiver(ArchiveContext context, Supplier<List<ArchivableReplica>> replicas, Executor uploads) {
        this.context = context;
        this.replicas = replicas;
        this.uploads = uploads;
    }

    /** Returns whether a topic's segments are archived. Those of a compacted topic are soon replaced, so only its captures have them. */
    public static boolean archives(MetadataImage image, PartitionId id) {
        return image.topic(id.topicId())
                .filter(topic ->
                        !topic.isCompacted() && topic.partition(id.partition()).isPresent())
                .isPresent();
    }

    /** Returns the size of the segments that waited for an upload at the last scan. */
    public long unarchivedBytes() {
        return unarchivedBytes;
    }

    public void scan() {
        if (!context.metadata().image().archive().isStarted()) {
            return;
        }
        failedNanos.values().removeIf(nanos -> System.nanoTime() - nanos > RETRY_DELAY.toNanos());
        long waiting = 0;
        for (ArchivableReplica replica : replicas.get()) {
            replica.expireCut();
            PartitionId id = replica.partition().id();
            OptionalLong bytes = bytesToUpload(replica, context.metadata().image());
            waiting += bytes.orElse(0);
            if (bytes.isPresent() && !failedNanos.containsKey(id) && busy.add(id)) {
                uploads.execute(() -> upload(replica));
            } else if (bytes.isEmpty()) {
                context.problems().succeeded(Problems.Activity.UPLOAD, id);
            }
        }
        unarchivedBytes = waiting;
    }

    /** Returns 0 if only a page is due. */
    private OptionalLong bytesToUpload(ArchivableReplica replica, MetadataImage image) {
        Partition partition = replica.partition();
        if (context.settings().url().isEmpty() || !partition.leadership().ready()) {
            return OptionalLong.empty();
        }
        try {
            List<SegmentDescription> segments = replica.unarchivedSegments();
            return (!segments.isEmpty() || partition.archived().nextPage().isPresent())
                            && archives(image, partition.id())
                    ? OptionalLong.of(segments.stream()
                            .mapToLong(SegmentDescription::bytes)
                            .sum())
                    : OptionalLong.empty();
        } catch (LogException closed) {
            return OptionalLong.empty();
        }
    }

    /** Each step is a task of its own, so that other partitions are uploaded in between. */
    private void upload(ArchivableReplica replica) {
        PartitionId id = replica.partition().id();
        boolean queued = false;
        try {
            MetadataImage image = context.metadata().image();
            long version = replica.partition().archived().version();
            if (bytesToUpload(replica, image).isPresent()) {
                new PartitionUpload(context, replica, image.archive()).run();
                context.problems().succeeded(Problems.Activity.UPLOAD, id);
            }
            if (replica.partition().archived().version() > version) {
                uploads.execute(() -> upload(replica));
                queued = true;
            }
        } catch (IOException | RuntimeException failed) {
            failedNanos.put(id, System.nanoTime());
            if (!Thread.currentThread().isInterrupted()
                    && replica.partition().leadership().ready()) {
                context.problems().failed(Problems.Activity.UPLOAD, id, failed);
            }
        } finally {
            if (!queued) {
                busy.remove(id);
            }
        }
    }
}
