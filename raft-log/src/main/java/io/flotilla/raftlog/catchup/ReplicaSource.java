package io.flotilla.raftlog.catchup;

import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the replicas of other brokers. Calls block for a bounded time.
 *
 * <p>Threading: thread-safe.
 */
public interface ReplicaSource {
    /** No source. Groups then retain as much Raft log as a lagging member needs. */
    ReplicaSource NONE = (group, minIndex, known) -> {
        throw new IOException("no other broker is known to have group " + group);
    };

    /**
     * Requests a checkpoint from the other members of the group, the leader first.
     *
     * @param minIndex the Raft index that the offered checkpoint must include
     * @param known what this broker has; the manifest says whether the member has made use of it
     * @throws IOException if no member offers one; a later retry may succeed
     */
    Offer requestOffer(GroupId group, long minIndex, KnownPrefix known) throws IOException;

    /**
     * Returns the cached checksums that the other members have of their closed segments.
     *
     * @return by origin; unreachable and failed members are omitted
     */
    default Map<String, ReplicaDigests> digests(GroupId group) {
        return Map.of();
    }

    /** Returns where the segments of another member begin, the leader first; empty if none responds. */
    default Optional<RetainedLog> retained(GroupId group) {
        return Optional.empty();
    }

    /** Returns whether an operator has limited the rate at which this group's files are copied. Does not block. */
    default boolean isThrottled(GroupId group) {
        return false;
    }

    /** Like {@link #isThrottled}, for the copies that any broker makes. */
    default boolean isThrottledAnywhere(GroupId group) {
        return false;
    }

    /** One member's checkpoint, which stays valid while that member continues to append. */
    interface Offer {
        ReplicaManifest manifest();

        /** Returns the member's Raft configuration as of the checkpoint or later; empty if the member does not report it. */
        default Optional<ByteBuffer> configuration() {
            return Optional.empty();
        }

        /**
         * Reads bytes of a segment in the manifest, within the size that the manifest gives.
         *
         * @param length 1 or more
         * @return at least one byte and at most {@code length}
         * @throws Gone if the member no longer has the segment; a new offer may succeed without it
         * @throws IOException if the member cannot be reached or read
         */
        ByteBuffer read(long baseOffset, int position, int length) throws IOException;

        /** Names the offering member in log lines. */
        String origin();
    }

    /** The source no longer has what it offered: retention deleted it, or the replica was moved. */
    final class Gone extends IOException {
        private static final long serialVersionUID = 1;

        public Gone(String message) {
            super(message);
        }
    }
}
