package io.flotilla.raftlog.partition.repair;

import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.compaction.RecordsDigest;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The operations that the {@link Scrubber} needs on a replica. */
public interface Scrubbable {
    /** Names the replica's partition in messages. */
    String name();

    GroupId groupId();

    Path directory();

    /** Returns the closed segments, or none while the replica is not open. */
    List<SegmentDescription> closedSegments();

    /** Returns the result of the last compaction. */
    CleanedRange cleaned();

    /** Tells whether the replica is open and its files are still those that {@link #cleaned} has described. */
    boolean hasFilesOf(CleanedRange part);

    /** Stores the checksum just computed for a segment, and returns the previous one, if known. */
    Optional<SegmentSummary> recordDigest(Path file, SegmentSummary found);

    /** Stores the digest of the compacted records for other replicas to compare with. */
    void recordDigest(RecordsDigest found);

    /** Stops the replica, which can no longer be trusted. */
    void failed(Throwable cause);
}
