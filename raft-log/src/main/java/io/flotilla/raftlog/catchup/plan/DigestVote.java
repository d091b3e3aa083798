package io.flotilla.raftlog.catchup.plan;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The result of comparing a checksum across the replicas of a group. The checksum covers one closed segment or the
 * compacted records, which must be equal on all replicas. Pure.
 *
 * <p>Batch CRCs cover neither offsets nor leader epochs, and do not identify the partition, so a wrong segment can pass
 * them.
 */
public enum DigestVote {
    /** A majority of the replicas agrees with this one, or no other replica has a checksum. */
    RIGHT,
    /** A majority of the replicas agrees on a different value. */
    WRONG,
    /** The replicas differ, and no value has a majority. */
    UNDECIDED;

    /**
     * @param own the checksum of this replica
     * @param others the checksums of the other replicas that have one
     */
    public static <D> DigestVote of(D own, Collection<D> others) {
        Map<D, Integer> votes = new HashMap<>();
        votes.put(own, 1);
        others.forEach(other -> votes.merge(other, 1, Integer::sum));
        if (votes.size() == 1) {
            return RIGHT;
        }
        int most = Collections.max(votes.values());
        if (2 * most <= others.size() + 1) {
            return UNDECIDED;
        }
        return votes.get(own) == most ? RIGHT : WRONG;
    }
}
