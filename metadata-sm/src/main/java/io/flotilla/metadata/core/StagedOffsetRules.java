package io.flotilla.metadata.core;

import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupResult;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.feature.Feature;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the commit of a transaction from undoing a later change from outside the group: a reset, a deletion, or a commit without a
 * member, by which Kafka's admin client resets offsets. Such a change discards the offsets that are staged for its partitions. Pure,
 * like {@link Transition}.
 */
final class StagedOffsetRules {
    private StagedOffsetRules() {}

    /** @param applied the effect of {@code command} on the groups */
    static Applied discardSuperseded(Transactions before, GroupCommand command, Applied applied) {
        if (before.activeCount() == 0
                || applied.changedGroups().isEmpty()
                || !applied.image().supports(Feature.STAGED_OFFSET_ORDER)) {
            return applied;
        }
        return new Applied(
                applied.image(),
                applied.changedGroups(),
                Optional.of(discard(before, command, applied.outcome())),
                applied.outcome());
    }

    private static Transactions discard(Transactions before, GroupCommand command, Outcome outcome) {
        if (command instanceof GroupCommand.DeleteGroup deletion) {
            return before.withoutStagedOffsets(deletion.group(), partition -> true);
        }
        if (command instanceof GroupCommand.DeleteOffsets deletion) {
            return before.withoutStagedOffsets(deletion.group(), Set.copyOf(deletion.partitions())::contains);
        }
        if (command instanceof GroupCommand.ResetOffsets reset) {
            return before.withoutStagedOffsets(
                    reset.group(), Set.copyOf(reset.offsets().keySet())::contains);
        }
        return command instanceof GroupCommand.CommitOffsets commits
                        && outcome.resultAs(Result.GroupsChanged.class).change()
                                instanceof GroupResult.Committed committed
                ? discard(before, commits.commits(), committed.results())
                : before;
    }

    private static Transactions discard(
            Transactions before, List<GroupCommand.Commit> commits, List<GroupResult.CommitResult> results) {
        Transactions after = before;
        for (int i = 0; i < commits.size(); i++) {
            GroupCommand.Commit commit = commits.get(i);
            if (commit.member().isEmpty() && results.get(i).refusal().isEmpty()) {
                after = after.withoutStagedOffsets(commit.group(), commit.offsetsAt(0)::containsKey);
            }
        }
        return after;
    }
}
