package io.flotilla.metadata.group;

import io.flotilla.protocol.error.ErrorCode;
import java.util.List;
import java.util.Optional;

/** The result of an accepted {@link GroupCommand}. Encoded form: {@code group.proto}. */
public sealed interface GroupResult {
    /**
     * The groups are in the requested state.
     *
     * @param rebalances how many groups got a new target assignment
     * @param removed how many groups or offsets were removed
     */
    record Changed(int rebalances, int removed) implements GroupResult {}

    /** One result for each commit. */
    record Committed(List<CommitResult> results) implements GroupResult {
        public Committed {
            results = List.copyOf(results);
        }
    }

    /**
     * @param refusal the error if nothing was committed: UNKNOWN_MEMBER, GROUP_NOT_EMPTY, INVALID_REQUEST, or CONFLICT
     *     if a size limit is reached
     * @param fenced the indexes of the positions that were not committed because the member does not hold the partition
     */
    record CommitResult(Optional<ErrorCode> refusal, List<Integer> fenced) {
        public CommitResult {
            fenced = List.copyOf(fenced);
        }
    }

    /**
     * Offsets were set.
     *
     * @param before what had been committed, in the order of the partitions; -1 for nothing
     */
    record Reset(List<Long> before) implements GroupResult {
        public Reset {
            before = List.copyOf(before);
        }
    }
}
