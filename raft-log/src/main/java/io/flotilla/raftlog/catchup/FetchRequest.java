package io.flotilla.raftlog.catchup;

import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A request to fetch the files of a replica.
 *
 * @param minIndex the Raft index that the fetched checkpoint must include
 * @param known returns the local bytes that need no comparison, for each attempt
 * @param staged the destination
 * @param check validates a manifest before anything is fetched
 * @param compacted returns whether compaction may replace the local files during the fetch
 * @param repair whether the local files are damaged; if so, the fetch is retried without limit and the replaced files
 *     are quarantined
 */
public record FetchRequest(
        GroupId group,
        long minIndex,
        Supplier<KnownPrefix> known,
        StagedReplica staged,
        ManifestCheck check,
        Predicate<ReplicaManifest> compacted,
        boolean repair) {
    /** Validates the checkpoint in a manifest, whose format this package does not know. */
    @FunctionalInterface
    public interface ManifestCheck {
        /**
         * @return the log end offset of the replica that the manifest describes
         * @throws IOException if the checkpoint is corrupt or belongs to another replica than the requested one
         */
        long endOffsetOf(ReplicaManifest manifest) throws IOException;
    }
}
