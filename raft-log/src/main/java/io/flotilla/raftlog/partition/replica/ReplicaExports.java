package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.catchup.ReplicaDigests;
import io.flotilla.raftlog.catchup.ReplicaManifest;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.catchup.RetainedLog;
import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.compaction.RecordsDigest;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.state.Checkpoint;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves this broker's replica files to other brokers; the server side of {@link ReplicaSource}. The files only grow,
 * disappear or are replaced as a whole, so the replica keeps running meanwhile. A fetcher detects a replaced file by
 * its checksum.
 *
 * <p>Threading: thread-safe.
 */
public final class ReplicaExports implements AutoCloseable {
    /** Cached checksums of closed segments: enough for 128 GiB of log in 2 MiB segments, in a few MiB of memory. */
    private static final int DIGESTS_MAX = 65_536;

    private final Function<GroupId, @Nullable PartitionReplica> replicas;
    private final Function<GroupId, Optional<ByteBuffer>> configurations;
    private final Function<PartitionId, Path> directories;
    private final ExportedFileCache files = new ExportedFileCache(System::nanoTime);
    private final Map<Path, SegmentSummary> digests = new LruMap<>(DIGESTS_MAX);

    /** One entry for each replica at most; it is removed with the replica. */
    private final Map<PartitionId, RecordsDigest> compacted = new ConcurrentHashMap<>();

    ReplicaExports(
            Function<GroupId, @Nullable PartitionReplica> replicas,
            Function<PartitionId, Path> directories,
            Function<GroupId, Optional<ByteBuffer>> configurations) {
        this.configurations = configurations;
        this.replicas = replicas;
        this.directories = directories;
    }

    /**
     * Returns the manifest of the replica's latest checkpoint. Each segment is read once to compute its checksum, so
     * the first call for a large replica is slow.
     *
     * @param minIndex the Raft index that the checkpoint must include
     * @param requested what the other broker has, which is not read unless this replica is compacted or shorter
     * @throws ReplicaSource.Gone if this broker has no such replica, or it has failed
     * @throws IOException if the checkpoint is older (a new one is then requested), or if the disk fails
     */
    public ReplicaManifest manifest(GroupId group, long minIndex, KnownPrefix requested) throws IOException {
        PartitionReplica replica = replicaOf(group);
        Path directory = directories.apply(replica.id());
        Checkpoint checkpoint = CheckpointFile.read(directory, replica.id());
        if (checkpoint.position().index() < minIndex) {
            replica.requestCheckpoint();
            throw new IOException("the newest checkpoint of partition " + replica.id() + " here is at index "
                    + checkpoint.position().index() + ", but " + minIndex
                    + " was requested; a newer one is being written");
        }
        requireFilesOf(checkpoint, replica);
        if (checkpoint.isCompacted()) {
            files.closeIn(directory); // other files may have their names now
        }
        boolean hasPrefix = !checkpoint.isCompacted()
                && requested.endOffset() <= checkpoint.end().endOffset();
        KnownPrefix known = hasPrefix ? requested : KnownPrefix.NONE;
        replica.compactionHold().offered(checkpoint.cleaned().number(), System.nanoTime());
        List<SegmentSummary> segments = summaries(directory, checkpoint, replica, known);
        requireFilesOf(checkpoint, replica);
        return new ReplicaManifest(group, checkpoint.position(), CheckpointFile.encode(checkpoint), segments, known);
    }

    /** Returns the replica's Raft configuration. Call this after {@link #manifest}, so that it is at least as new. */
    public Optional<ByteBuffer> configuration(GroupId group) {
        return configurations.apply(group);
    }

    private static void requireFilesOf(Checkpoint checkpoint, PartitionReplica replica) throws IOException {
        if (!replica.applied().hasFilesOf(checkpoint.cleaned())) {
            throw new IOException("the files of partition " + replica.id() + " here are being replaced; try again");
        }
    }

    private PartitionReplica replicaOf(GroupId group) throws ReplicaSource.Gone {
        PartitionReplica replica = replicas.apply(group);
        if (replica == null || replica.hasFailed() || !replica.isAttached()) {
            throw new ReplicaSource.Gone("this broker has no replica of group " + group + " that can be trusted");
        }
        return replica;
    }

    private List<SegmentSummary> summaries(
            Path directory, Checkpoint checkpoint, PartitionReplica replica, KnownPrefix known) throws IOException {
        List<Long> bases = basesUpTo(directory, checkpoint.end().activeBase());
        List<SegmentSummary> segments = new ArrayList<>();
        for (int i = 0; i < bases.size(); i++) {
            long base = bases.get(i);
            Path file = directory.resolve(SegmentVerifier.nameOf(base));
            boolean beforeStart = i + 1 < bases.size() && bases.get(i + 1) <= checkpoint.firstNeededOffset();
            if (beforeStart) {
                continue;
            }
            boolean closed = base < checkpoint.end().activeBase();
            int bytes = closed
                    ? Math.toIntExact(Files.size(file))
                    : checkpoint.end().activeBytes();
            if (known.covers(base)) {
                segments.add(new SegmentSummary(base, bytes, 0));
            } else if (closed && known.endIn(base) == 0) {
                segments.add(full(file, base, checkpoint, replica));
            } else if (bytes > 0) {
                segments.add(new SegmentSummary(base, bytes, SegmentVerifier.crcOf(file, known.endIn(base), bytes)));
            }
        }
        return segments;
    }

    private static List<Long> basesUpTo(Path directory, long last) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(SegmentVerifier::baseOffsetOf)
                    .flatMapToLong(OptionalLong::stream)
                    .filter(base -> base <= last)
                    .sorted()
                    .boxed()
                    .toList();
        }
    }

    /**
     * Returns the cached checksums of the replica's closed segments, which come from scrubbing and from earlier
     * fetches.
     *
     * @throws ReplicaSource.Gone if this broker has no such replica, or it has failed
     */
    public ReplicaDigests digests(GroupId group) throws ReplicaSource.Gone {
        PartitionId partition = replicaOf(group).id();
        Path directory = directories.apply(partition);
        synchronized (digests) {
            List<SegmentSummary> segments = digests.entrySet().stream()
                    .filter(known -> known.getKey().startsWith(directory))
                    .map(Map.Entry::getValue)
                    .toList();
            return new ReplicaDigests(segments, Optional.ofNullable(compacted.get(partition)));
        }
    }

    /** Returns where the replica's segments begin, without I/O; empty unless it is running. */
    public Optional<RetainedLog> retained(GroupId group) {
        // The offset is read first, so that the index includes the entry that set it.
        return Optional.ofNullable(replicas.apply(group))
                .filter(replica -> !replica.hasFailed())
                .flatMap(replica -> replica.applied().segments().stream()
                        .findFirst()
                        .flatMap(first -> replica.statistics()
                                .progress()
                                .map(progress -> new RetainedLog(progress.committedIndex(), first.baseOffset()))));
    }

    /** Closes the files that are no longer being fetched. Call this periodically, since an open file keeps its space after its deletion. */
    public void closeIdleFiles() throws IOException {
        files.closeIdle();
    }

    /** Stores the digest of a replica's compacted records. */
    void recordDigest(PartitionId partition, RecordsDigest found) {
        compacted.put(partition, found);
    }

    /**
     * Stores the checksum just computed for a closed segment.
     *
     * @return the previous checksum, if known; it differs only if the file is damaged
     */
    Optional<SegmentSummary> recordDigest(Path file, SegmentSummary found) {
        synchronized (digests) {
            return Optional.ofNullable(digests.put(file, found)).filter(found::isOfSameFile);
        }
    }

    /** A closed segment changes only through compaction. */
    private SegmentSummary full(Path file, long base, Checkpoint checkpoint, PartitionReplica replica)
            throws IOException {
        long compaction = checkpoint.cleaned().compactionOf(base);
        int bytes = Math.toIntExact(Files.size(file));
        SegmentSummary known;
        synchronized (digests) {
            known = digests.get(file);
        }
        if (known != null && known.bytes() == bytes && known.compaction() == compaction) {
            return known;
        }
        SegmentSummary computed = new SegmentSummary(base, bytes, SegmentVerifier.crcOf(file, bytes), compaction);
        requireFilesOf(checkpoint, replica);
        synchronized (digests) {
            digests.put(file, computed);
        }
        return computed;
    }

    /**
     * Reads bytes of a segment in a manifest, within the size that the manifest gives.
     *
     * @throws ReplicaSource.Gone if the replica or the segment no longer exists
     */
    public ByteBuffer read(GroupId group, long baseOffset, int position, int length) throws IOException {
        PartitionReplica replica = replicaOf(group);
        replica.compactionHold().read(System.nanoTime());
        Path directory = directories.apply(replica.id());
        return files.read(directory.resolve(SegmentVerifier.nameOf(baseOffset)), position, length);
    }

    /** Closes the replica's files and drops its cached checksums. */
    void forget(PartitionId partition) {
        Path directory = directories.apply(partition);
        files.closeIn(directory);
        compacted.remove(partition);
        synchronized (digests) {
            digests.keySet().removeIf(file -> file.startsWith(directory));
        }
    }

    @Override
    public void close() {
        files.close();
    }
}
