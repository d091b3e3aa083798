package io.flotilla.metadata.core;

import static io.flotilla.metadata.Fixtures.broker;
import static io.flotilla.metadata.Fixtures.imageAfter;
import static io.flotilla.metadata.Fixtures.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupResult;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for group "g" once another group has taken all the space. */
class FullGroupsTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final ProducerEpoch PRODUCER = new ProducerEpoch(7, (short) 0);

    private MetadataImage image =
            imageAfter(broker(1), topic("t", 2, 1)).withFeatureLevel(Feature.GROUP_GROWTH_LIMIT.level());
    private Groups groups = Groups.NONE;

    @Test
    void shouldAcceptOnlyTheCommitsThatAddNothing() {
        assertThat(commit(at(0, 1, "note"))).isEmpty();
        fill();

        assertThat(commit(at(0, 2, "NOTE"))).isEmpty();
        assertThat(commit(at(0, 3, ""))).isEmpty();
        assertThat(commit(at(0, 4, "x"))).contains(ErrorCode.CONFLICT);
        assertThat(commit(at(1, 5, ""))).contains(ErrorCode.CONFLICT);
        assertThat(offsets()).containsExactly(3L);
    }

    @Test
    void shouldRejectEveryCommitAtTheFifthFeatureLevel() {
        image = image.withFeatureLevel(5);
        assertThat(commit(at(0, 1, ""))).isEmpty();
        fill();

        assertThat(commit(at(0, 2, ""))).contains(ErrorCode.CONFLICT);
        assertThat(commitInTransaction(at(0, 2, ""))).contains(ErrorCode.CONFLICT);
        assertThat(isAccepted(reset(0))).isFalse();
    }

    @Test
    void shouldTreatTransactionsAndResetsLikeCommits() {
        assertThat(commit(at(0, 1, ""))).isEmpty();
        fill();

        assertThat(isAccepted(reset(0))).isTrue();
        assertThat(isAccepted(reset(1))).isFalse();
        assertThat(commitInTransaction(at(0, 2, ""))).isEmpty();
        assertThat(commitInTransaction(at(1, 3, ""))).contains(ErrorCode.CONFLICT);
        assertThat(offsets()).containsExactly(2L);
    }

    @Test
    void shouldLetMembersReconnectUnsubscribeAndLeave() {
        assertThat(isAccepted(join("a", false))).isTrue();
        fill();

        assertThat(isAccepted(join("a", true))).isTrue();
        assertThat(isAccepted(join("b", false))).isFalse();
        assertThat(isAccepted(new GroupCommand.Subscribe("g", "a", new TreeSet<>(List.of("t", "u")), NOW)))
                .isFalse();
        assertThat(isAccepted(new GroupCommand.Subscribe("g", "a", new TreeSet<>(), NOW)))
                .isTrue();
        assertThat(isAccepted(new GroupCommand.Leave("g", "a", false, "left", NOW)))
                .isTrue();
        assertThat(isAccepted(new GroupCommand.DeleteGroup("g"))).isTrue();
    }

    @Test
    void shouldStoreTheGenerationsOfAClassicGroupThatDoesNotGrow() {
        assertThat(isAccepted(GroupTransitionTest.settle(1, "a", "b"))).isTrue();
        fill();

        assertThat(isAccepted(GroupTransitionTest.settle(2, "a", "b"))).isTrue();
        assertThat(isAccepted(GroupTransitionTest.settle(3, "a"))).isTrue();
        assertThat(isAccepted(GroupTransitionTest.settle(4, "a", "c"))).isFalse();
    }

    private void fill() {
        CommittedOffset large = new CommittedOffset(0, 0, "x".repeat(48 << 20), NOW);
        groups = groups.with(GroupEntry.empty("large", NOW).withOffsets(Map.of(partition(0), large)));
    }

    private PartitionId partition(int number) {
        return image.topic("t").orElseThrow().partitionId(number);
    }

    private GroupCommand.Commit at(int partition, long offset, String metadata) {
        return new GroupCommand.Commit(
                "g", Optional.empty(), List.of(new GroupCommand.Position(partition(partition), offset, 0, metadata)));
    }

    private GroupCommand reset(int partition) {
        return GroupCommand.ResetOffsets.of("g", Map.of(partition(partition), 0L), NOW);
    }

    private static GroupCommand join(String id, boolean returning) {
        MemberInfo info = new MemberInfo(id, Optional.empty(), "client", "host", Optional.empty(), 45_000, 300_000);
        return new GroupCommand.Join("g", info, new TreeSet<>(List.of("t")), returning, NOW);
    }

    private Stream<Long> offsets() {
        return groups.group("g").orElseThrow().offsets().values().stream().map(CommittedOffset::offset);
    }

    private Optional<ErrorCode> commit(GroupCommand.Commit commit) {
        Outcome outcome = apply(new MetadataCommand.ChangeGroups(new GroupCommand.CommitOffsets(List.of(commit), NOW)));
        var committed = (GroupResult.Committed)
                outcome.resultAs(Result.GroupsChanged.class).change();
        return committed.results().get(0).refusal();
    }

    private Optional<ErrorCode> commitInTransaction(GroupCommand.Commit commit) {
        List<TransactionCommand> steps = List.of(
                new TransactionCommand.InitProducer("id", ProducerEpoch.NONE, 60_000, PRODUCER.producerId()),
                new TransactionCommand.StageOffsets("id", PRODUCER, commit, true),
                new TransactionCommand.EndTransaction("id", PRODUCER, true, false, 8));
        return apply(new MetadataCommand.ChangeTransactions(steps, NOW))
                .resultAs(Result.TransactionsChanged.class)
                .results()
                .get(1)
                .refusal()
                .map(TransactionResult.Refusal::code);
    }

    private boolean isAccepted(GroupCommand command) {
        return apply(new MetadataCommand.ChangeGroups(command)) instanceof Outcome.Accepted;
    }

    private Outcome apply(MetadataCommand command) {
        Applied applied = Transition.apply(image, groups, command);
        groups = applied.changedGroups().orElse(groups);
        return applied.outcome();
    }
}
