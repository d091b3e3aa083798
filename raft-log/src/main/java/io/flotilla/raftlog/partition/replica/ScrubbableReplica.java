package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.compaction.RecordsDigest;
import io.flotilla.raftlog.partition.repair.Scrubbable;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Exposes a replica's segments to the scrubber, and stores their checksums where other brokers can request them. */
record ScrubbableReplica(PartitionReplica replica, Path directory, ReplicaExports exports) implements Scrubbable {
    @Override
    public String name() {
        return replica.id().toString();
    }

    @Override
    public GroupId groupId() {
        return replica.groupId();
    }

    @Override
    public List<SegmentDescription> closedSegments() {
        return replica.applied().closedSegments();
    }

    @Override
    public CleanedRange cleaned() {
        return replica.applied().cleaned();
    }

    @Override
    @SuppressWarnings(
            "ReferenceEquality") // files fetched from another replica can have an equal description and other bytes
    public boolean hasFilesOf(CleanedRange part) {
        return replica.applied().hasFilesOf(part) && cleaned() == part;
    }

    @Override
    public Optional<SegmentSummary> recordDigest(Path file, SegmentSummary found) {
        return exports.recordDigest(file, found);
    }

    @Override
    public void recordDigest(RecordsDigest found) {
        exports.recordDigest(replica.id(), found);
    }

    @Override
    public void failed(Throwable cause) {
        replica.failed(cause);
    }
}
