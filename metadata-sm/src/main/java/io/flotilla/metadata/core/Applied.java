package io.flotilla.metadata.core;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.transaction.Transactions;
import java.util.Optional;

/**
 * The effect of one command: the next image, groups and transactions, and the outcome for the proposer. A rejection changes nothing.
 *
 * @param changedGroups empty if the groups are unchanged
 * @param changedTransactions empty if the transactions are unchanged
 */
public record Applied(
        MetadataImage image,
        Optional<Groups> changedGroups,
        Optional<Transactions> changedTransactions,
        Outcome outcome) {
    Applied(MetadataImage image, Optional<Groups> changedGroups, Outcome outcome) {
        this(image, changedGroups, Optional.empty(), outcome);
    }

    Applied(MetadataImage image, Outcome outcome) {
        this(image, Optional.empty(), outcome);
    }

    static Applied accepted(MetadataImage next, Result result) {
        return new Applied(next, new Outcome.Accepted(next.version(), result));
    }

    static Applied rejected(MetadataImage before, Outcome.Rejected rejection) {
        return new Applied(before, rejection);
    }
}
