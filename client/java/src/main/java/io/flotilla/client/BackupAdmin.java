package io.flotilla.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * The continuous backup, restores and tiered storage. The brokers call the object store, with their own credentials. Every method
 * blocks, and throws a {@link io.flotilla.protocol.error.LogException}: UNSUPPORTED_VERSION from brokers before release 0.4.0, and
 * CONFLICT if the store fails or an object is damaged.
 *
 * <p>Threading: thread-safe.
 */
public interface BackupAdmin {
    /** Describes the backup and any restore. It does not call the object store. */
    Status status();

    /** Returns the partitions whose leaders respond, in order; none if the cluster has no object store. */
    List<PartitionStorage> storage(String topic);

    /** Lists restore points by archive, oldest first. With a URL and no archive it lists all archives there. The point of the selector is ignored. */
    List<Point> list(Selector where);

    /** Describes what a point has. */
    Content describe(Selector point);

    /**
     * Reads a whole point back and verifies every checksum.
     *
     * @param progress called every few seconds with the bytes verified so far
     */
    Content verify(Selector point, LongConsumer progress);

    /** A dry run of {@link #restoreCluster}. */
    Content planClusterRestore(Selector point);

    /**
     * Restores a point onto this cluster, which must have no topics. It returns when the metadata is restored, and {@link #status}
     * shows the progress of the records. A repetition continues the same restore.
     */
    Content restoreCluster(Selector point);

    /** Starts to restore a topic from a point of the cluster's own archive, as a new topic without group offsets. */
    Content restoreTopic(Selector point, String topic, String newName);

    /**
     * Declares that the cluster of one of the {@link Status#sources} is gone for good. Its restore points are deleted, and its
     * segments once this cluster no longer needs them.
     */
    void adopt(String archive);

    /**
     * Selects a restore point.
     *
     * @param url the store; empty for the one that the cluster uses
     * @param archive empty for the cluster's own, or for the only other one at the URL
     * @param number of a point, which may be partial
     * @param notAfter selects the newest complete point at or before this time
     */
    record Selector(String url, String archive, OptionalLong number, Optional<Instant> notAfter) {
        /** The newest complete point of the cluster's own archive. */
        public static final Selector NEWEST = from("");

        /** Selects the newest complete point in a store, such as {@code s3://bucket/prefix}. */
        public static Selector from(String url) {
            return new Selector(url, "", OptionalLong.empty(), Optional.empty());
        }

        public Selector inArchive(String id) {
            return new Selector(url, id, number, notAfter);
        }

        public Selector numbered(long point) {
            return new Selector(url, archive, OptionalLong.of(point), Optional.empty());
        }

        public Selector asOf(Instant time) {
            return new Selector(url, archive, OptionalLong.empty(), Optional.of(time));
        }
    }

    /**
     * A consistent state of a whole cluster.
     *
     * @param time it has every record that was acknowledged before
     * @param complete false if some partitions were unavailable, and are older than the rest
     */
    record Point(String archive, long number, Instant time, boolean complete) {}

    /** What a point has. */
    record Content(Point point, List<BackedUpTopic> topics, int groupCount, int userCount, int aclCount) {
        public Content {
            topics = List.copyOf(topics);
        }
    }

    /**
     * A topic in a point.
     *
     * @param offsetCount the sum of its partitions' ranges of offsets
     * @param downloadBytes the part of its bytes that a restore downloads; the rest of a tiered topic stays in the store
     * @param stalePartitions those that are older than the point
     */
    record BackedUpTopic(
            String name,
            int partitionCount,
            long offsetCount,
            long bytes,
            long downloadBytes,
            List<Integer> stalePartitions) {
        public BackedUpTopic {
            stalePartitions = List.copyOf(stalePartitions);
        }
    }

    /**
     * The state of the backup.
     *
     * @param url the responding broker's {@code archive.url}, or empty
     * @param archive the id of the cluster's archive; empty until the backup has started
     * @param age the time since the newest complete point, or since the backup started
     * @param unarchivedBytes the size of the closed segments that have yet to be uploaded
     * @param sources the archives of earlier clusters, from which this one may read records
     * @param restoring the topics that accept no appends yet
     * @param restoreBytesLeft what has yet to be downloaded or replicated for them
     * @param replaying whether a restore of the cluster is replaying its metadata, or was interrupted there and must be repeated
     */
    record Status(
            String url,
            String archive,
            Optional<Point> newestComplete,
            Optional<Duration> age,
            long unarchivedBytes,
            List<String> problems,
            List<Source> sources,
            List<RestoringTopic> restoring,
            long restoreBytesLeft,
            boolean replaying) {
        public Status {
            problems = List.copyOf(problems);
            sources = List.copyOf(sources);
            restoring = List.copyOf(restoring);
        }
    }

    /** @param adopted see {@link #adopt} */
    record Source(String archive, String url, boolean adopted) {}

    /** @param restoredPartitionCount the partitions that have all their replicas */
    record RestoringTopic(String name, int partitionCount, int restoredPartitionCount) {}

    /**
     * Where the records of a partition are.
     *
     * @param localBytes the size of one replica's segments
     * @param archivedBytes the size of the segments in the object store, some of which may be local too
     * @param localStartOffset earlier records are only in the object store
     */
    record PartitionStorage(int partition, long localBytes, long archivedBytes, long localStartOffset) {}
}
