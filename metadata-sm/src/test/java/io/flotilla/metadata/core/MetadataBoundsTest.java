package io.flotilla.metadata.core;

import static io.flotilla.metadata.Fixtures.broker;
import static io.flotilla.metadata.Fixtures.imageAfter;
import static io.flotilla.metadata.Fixtures.topic;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.Job;
import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.AlterTopicConfig;
import io.flotilla.metadata.MetadataCommand.ChangeGroups;
import io.flotilla.metadata.MetadataCommand.EndOperation;
import io.flotilla.metadata.MetadataCommand.Idempotent;
import io.flotilla.metadata.MetadataCommand.RegisterBroker;
import io.flotilla.metadata.MetadataCommand.StartOperation;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Operation;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.UsedIds;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupLimits;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.group.MemberInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offers each table of the metadata ten times what it holds. */
class MetadataBoundsTest {
    private MetadataImage image = imageAfter(broker(1), topic("t", 1, 1));
    private Groups groups = Groups.NONE;

    @CanIgnoreReturnValue
    private boolean isAccepted(MetadataCommand command) {
        Applied applied = Transition.apply(image, groups, command);
        image = applied.image();
        groups = applied.changedGroups().orElse(groups);
        return applied.outcome() instanceof Outcome.Accepted;
    }

    @CanIgnoreReturnValue
    private int acceptedOf(int count, IntFunction<MetadataCommand> commands) {
        int accepted = 0;
        for (int number = 0; number < count; number++) {
            accepted += isAccepted(commands.apply(number)) ? 1 : 0;
        }
        return accepted;
    }

    private MetadataCommand commit(String group, String metadata) {
        GroupCommand.Position position =
                new GroupCommand.Position(image.topic("t").orElseThrow().partitionId(0), 7, 0, metadata);
        return new ChangeGroups(new GroupCommand.CommitOffsets(
                List.of(new GroupCommand.Commit(group, Optional.empty(), List.of(position))), 1));
    }

    private static MetadataCommand join(String member, long atMillis) {
        MemberInfo info = new MemberInfo(member, Optional.empty(), "", "", Optional.empty(), 1_000, 1_000);
        return new ChangeGroups(new GroupCommand.Join("g", info, new TreeSet<>(), false, atMillis));
    }

    @Test
    void shouldRefuseBrokersPastTheLimit() {
        acceptedOf(10 * Limits.BROKERS_MAX, number -> broker(number + 1));

        assertThat(image.brokers().keySet()).hasSize(Limits.BROKERS_MAX).allMatch(id -> id <= Limits.BROKERS_MAX);
    }

    @ParameterizedTest
    @CsvSource({"4, 100000", "5, 200000"})
    void shouldRefusePartitionsPastTheLimit(int featureLevel, int partitionsMax) {
        image = imageAfter(broker(1)).withFeatureLevel(featureLevel);
        int topicsMax = partitionsMax / Limits.TOPIC_PARTITIONS_MAX;

        assertThat(acceptedOf(10 * topicsMax, number -> topic("t" + number, Limits.TOPIC_PARTITIONS_MAX, 1)))
                .isEqualTo(topicsMax);
    }

    @Test
    void shouldRefuseGroupsPastTheLimitAndTakeCommitsOfTheOthers() {
        acceptedOf(10 * GroupLimits.GROUPS_MAX, number -> commit("g" + number, ""));
        GroupEntry before = groups.group("g0").orElseThrow();
        isAccepted(commit("g0", "later"));

        assertThat(groups.size()).isEqualTo(GroupLimits.GROUPS_MAX);
        assertThat(groups.group("g0").orElseThrow()).isNotEqualTo(before);
    }

    @Test
    void shouldRefuseCommitsPastTheBytesOfAllGroupsUntilAGroupIsDeleted() {
        String metadata = "m".repeat(GroupLimits.METADATA_BYTES_MAX);
        acceptedOf(
                Math.toIntExact(10 * GroupLimits.BYTES_MAX / metadata.length()),
                number -> commit("g" + number, metadata));

        assertThat(groups.bytes()).isBetween(GroupLimits.BYTES_MAX, GroupLimits.BYTES_MAX + 2L * metadata.length());
        assertThat(isAccepted(new ChangeGroups(new GroupCommand.DeleteGroup("g0"))))
                .isTrue();
        isAccepted(commit("new", ""));
        assertThat(groups.group("new")).isPresent();
    }

    @Test
    void shouldRefuseMembersPastTheLimitAndKeepTheLastRebalances() {
        assertThat(acceptedOf(10 * GroupLimits.MEMBERS_MAX, number -> join("m" + number, number)))
                .isEqualTo(GroupLimits.MEMBERS_MAX);

        assertThat(groups.group("g").orElseThrow().group().rebalances())
                .extracting(ConsumerGroup.Rebalance::atMillis)
                .isEqualTo(LongStream.range(
                                GroupLimits.MEMBERS_MAX - ConsumerGroup.REBALANCES_KEPT, GroupLimits.MEMBERS_MAX)
                        .boxed()
                        .toList());
    }

    @Test
    void shouldRefuseOperationsPastTheLimitOfRunningOnes() {
        int count = 10 * Limits.OPERATIONS_RUNNING_MAX;
        acceptedOf(count, number -> topic("t" + number, 1, 1));

        assertThat(acceptedOf(
                        count,
                        number -> new StartOperation(
                                new UUID(1, number),
                                new Job.ChangeReplication(
                                        topic("t" + number, 1, 1).id(), 1),
                                1)))
                .isEqualTo(Limits.OPERATIONS_RUNNING_MAX);
    }

    @Test
    void shouldApplyTheLastRequestsOnlyOnce() {
        IntFunction<MetadataCommand> alter = number -> new Idempotent(
                new UUID(2, number),
                new AlterTopicConfig("t", Map.of("retention.ms", Integer.toString(number + 1)), Set.of()));
        int count = 10 * UsedIds.KEPT_MAX;
        acceptedOf(count, alter);
        MetadataImage before = image;

        acceptedOf(UsedIds.KEPT_MAX, number -> alter.apply(count - 1 - number));

        assertThat(image).isEqualTo(before);
        assertThat(image.usedIds().ids()).hasSize(UsedIds.KEPT_MAX);
    }

    @Test
    void shouldKeepTheOperationsThatEndedLastHoweverEarlyTheyBegan() {
        List<UUID> ended = endLongOperationAfterShortOnes(5);

        assertThat(image.operations())
                .extracting(Operation::id)
                .containsExactlyInAnyOrderElementsOf(
                        ended.subList(ended.size() - Limits.OPERATIONS_ENDED_KEPT, ended.size()))
                .startsWith(new UUID(0, 0));
    }

    @Test
    void shouldKeepTheOperationsThatBeganLastWhileOlderBrokersMayApplyTheLog() {
        endLongOperationAfterShortOnes(4);

        assertThat(image.operations())
                .extracting(Operation::id)
                .hasSize(Limits.OPERATIONS_ENDED_KEPT)
                .doesNotContain(new UUID(0, 0));
    }

    /** Returns the ids in the order in which the operations ended. Fifty short ones follow the long one. */
    @CanIgnoreReturnValue
    private List<UUID> endLongOperationAfterShortOnes(int featureLevel) {
        RegisterBroker plain = broker(1);
        image = imageAfter(
                new RegisterBroker(
                        1,
                        plain.directoryId(),
                        plain.grpc(),
                        plain.raft(),
                        "",
                        1,
                        0,
                        new FeatureLevels(1, featureLevel)),
                topic("t", 1, 1),
                new StartOperation(
                        new UUID(0, 0),
                        new Job.ChangeReplication(topic("t", 1, 1).id(), 1),
                        0));
        List<UUID> ended = new ArrayList<>();
        int count = 10 * Limits.OPERATIONS_ENDED_KEPT;
        for (int millis = 1; millis <= count; millis++) {
            UUID id = new UUID(0, millis == count - 50 ? 0 : millis);
            image = imageAfter(
                    image,
                    new StartOperation(id, new Job.Rebalance(), millis),
                    new EndOperation(id, Operation.State.FAILED, "", millis));
            ended.add(id);
        }
        return ended;
    }
}
