package io.flotilla.metadata.core;

import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Purges deleted topics before the end of their grace period if new partitions would otherwise not fit. Pure, like {@link Transition}. */
final class EarlyPurge {
    /** The second is that of an assignment to a broker without capacity. */
    private static final Set<ErrorCode> CAPACITY_ERRORS =
            Set.of(ErrorCode.INVALID_PARTITION_COUNT, ErrorCode.INVALID_REQUEST);

    private EarlyPurge() {}

    /**
     * Applies a change that adds partitions, after purging as few deleted topics as it needs, those that are due soonest first. If it is
     * rejected even without any of them, none is purged.
     */
    static Applied ifNeeded(MetadataImage before, Function<MetadataImage, Applied> change) {
        Applied plain = change.apply(before);
        if (!(plain.outcome() instanceof Outcome.Rejected rejected)
                || !CAPACITY_ERRORS.contains(rejected.code())
                || !before.supports(Feature.EARLY_PURGE)) {
            return plain;
        }
        List<DeletedTopic> deleted = before.deletedTopics().values().stream()
                .sorted(Comparator.comparingLong(DeletedTopic::purgeAtMillis))
                .toList();
        Applied fitting = change.apply(before.withPurged(deleted));
        if (fitting.outcome() instanceof Outcome.Rejected withoutAny) {
            return Applied.rejected(before, withoutAny);
        }
        int tooFew = 0;
        int enough = deleted.size();
        while (enough - tooFew > 1) {
            int count = (tooFew + enough) / 2;
            Applied attempt = change.apply(before.withPurged(deleted.subList(0, count)));
            if (attempt.outcome() instanceof Outcome.Accepted) {
                fitting = attempt;
                enough = count;
            } else {
                tooFew = count;
            }
        }
        return Applied.accepted(
                fitting.image().asVersionAfter(before), ((Outcome.Accepted) fitting.outcome()).result());
    }
}
