package io.flotilla.metadata.core;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.metadata.transaction.TransactionRules;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies transaction commands, and connects their rules to the consumer groups. Pure, like {@link Transition}. */
final class TransactionTransition implements TransactionRules.Offsets {
    private final MetadataImage image;
    private final long atMillis;
    private Groups groups;

    private TransactionTransition(MetadataImage image, Groups groups, long atMillis) {
        this.image = image;
        this.groups = groups;
        this.atMillis = atMillis;
    }

    static Applied apply(
            MetadataImage image, Groups groups, Transactions before, MetadataCommand.ChangeTransactions command) {
        if (!image.supports(Feature.TRANSACTIONS)) {
            return Applied.rejected(image, Rejections.needs(Feature.TRANSACTIONS, "a transaction", image));
        }
        TransactionTransition transition = new TransactionTransition(image, groups, command.atMillis());
        TransactionRules rules = new TransactionRules(before, transition, command.atMillis());
        List<TransactionResult> results = new ArrayList<>();
        command.changes().forEach(change -> results.add(change.match(rules)));
        return new Applied(
                image,
                Optional.of(transition.groups),
                Optional.of(rules.transactions()),
                new Outcome.Accepted(image.version(), new Result.TransactionsChanged(results)));
    }

    @Override
    public Optional<TransactionResult.Refusal> validate(GroupCommand.Commit commit) {
        GroupEntry entry = entryOf(commit.group());
        GroupValidator validator = new GroupValidator(groups, image.featureLevel());
        Optional<Outcome.Rejected> rejection = commit.member().isEmpty()
                ? validator.validateOffsets(entry, commit)
                : validator.validateCommit(entry, commit);
        return rejection
                .or(() -> validator.validateCapacity(entry.withOffsets(commit.offsetsAt(atMillis))))
                .map(rejected -> new TransactionResult.Refusal(rejected.code(), rejected.message()))
                .or(
                        () -> commit.positions().stream()
                                .filter(position -> !GroupTransition.mayCommit(entry, commit, position.partition()))
                                .findFirst()
                                .map(
                                        position -> new TransactionResult.Refusal(
                                                ErrorCode.FENCED_MEMBER_EPOCH,
                                                "the member has not owned partition "
                                                        + position.partition().partition()
                                                        + " of its topic ever since it read the records; abort the transaction, and let the new owner process them")));
    }

    /** A higher offset that was committed after the staged one stays. */
    @Override
    public void commit(String group, Map<PartitionId, CommittedOffset> offsets) {
        GroupEntry entry = entryOf(group);
        Map<PartitionId, CommittedOffset> newer = new HashMap<>(offsets);
        newer.entrySet()
                .removeIf(staged -> image.keptPartition(staged.getKey()).isEmpty()
                        || isOvertaken(staged.getValue(), entry.offsets().get(staged.getKey())));
        if (!newer.isEmpty()) {
            groups = groups.with(entry.withOffsets(newer));
        }
    }

    private boolean isOvertaken(CommittedOffset staged, @Nullable CommittedOffset committed) {
        return committed != null && committed.atMillis() > staged.atMillis() && committed.offset() > staged.offset();
    }

    private GroupEntry entryOf(String group) {
        return groups.group(group).orElseGet(() -> GroupEntry.empty(group, atMillis));
    }
}
