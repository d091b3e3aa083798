package io.flotilla.raftlog.catchup;

import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.compaction.RecordsDigest;
import java.util.List;
import java.util.Optional;

/**
 * The checksums of a replica's closed segments, for comparison with other replicas.
 *
 * @param compacted empty if the replica has not been scrubbed since its last compaction, or if its broker runs 0.2.0
 */
public record ReplicaDigests(List<SegmentSummary> segments, Optional<RecordsDigest> compacted) {
    public ReplicaDigests {
        segments = List.copyOf(segments);
    }
}
