package io.flotilla.broker.group;

import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Commits the offsets of classic and server-assigned groups. A member's commit also counts as its heartbeat.
 *
 * <p>Threading: every method may be called by any thread and returns at once.
 */
public final class OffsetCommits {
    private final GroupCoordinator coordinator;
    private final CommitBatcher batcher;
    private final CommitOrder order = new CommitOrder();

    OffsetCommits(GroupCoordinator coordinator, CommitBatcher batcher) {
        this.coordinator = coordinator;
        this.batcher = batcher;
    }

    /** Commits offsets, batched with concurrent commits. */
    public CompletableFuture<GroupResult.CommitResult> commit(GroupCommand.Commit commit) {
        coordinator.requireCoordinator();
        memberOf(commit).ifPresent(coordinator.sessions()::recordHeartbeat);
        return batcher.commit(commit);
    }

    /**
     * Like {@link #commit(GroupCommand.Commit)}, but fails with CONFLICT if a later commit of the same member has arrived.
     *
     * @param sequence rises with each commit of the member; 0 if its client does not number them
     */
    public CompletableFuture<GroupResult.CommitResult> commit(GroupCommand.Commit commit, long sequence) {
        return memberOf(commit)
                .filter(key -> sequence > 0)
                .map(key -> order.admit(key, sequence, () -> commit(commit)))
                .orElseGet(() -> commit(commit));
    }

    private Optional<MemberKey> memberOf(GroupCommand.Commit commit) {
        return commit.member()
                .map(committer -> new MemberKey(commit.group(), committer.id()))
                .filter(key -> coordinator.member(key).isPresent());
    }

    void forgetDepartedMembers() {
        order.retain(key -> coordinator.member(key).isPresent());
    }
}
