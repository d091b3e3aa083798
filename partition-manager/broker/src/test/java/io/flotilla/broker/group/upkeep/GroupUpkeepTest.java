package io.flotilla.broker.group.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.Groups;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupUpkeepTest {
    private static final long INTERVAL = 60_000;
    private static final long RETENTION = 600_000;
    private static final Topic TOPIC = new Topic(
            new UUID(0, 1), "t", 1, Map.of(), List.of(PartitionAssignment.leaderless(0, List.of(PeerId.of(1, "d1")))));
    private static final MetadataImage IMAGE =
            MetadataImage.of("c", 1, 0, List.of(), List.of(TOPIC)).withFeatureLevel(5);
    private static final PartitionId PURGED = new PartitionId(new UUID(0, 2), 0);

    private final GroupUpkeep upkeep =
            new GroupUpkeep(Duration.ofMillis(RETENTION), Duration.ofMillis(INTERVAL), group -> false);

    @BeforeEach
    void start() {
        upkeep.reset(0);
    }

    private static GroupEntry committed(String name, PartitionId partition) {
        return GroupEntry.empty(name, 0).withOffsets(Map.of(partition, new CommittedOffset(1, 0, "", 0)));
    }

    private static Groups groups(int count, IntFunction<GroupEntry> entry) {
        Groups groups = Groups.NONE;
        for (int number = 0; number < count; number++) {
            groups = groups.with(entry.apply(number));
        }
        return groups;
    }

    private List<List<String>> expired(Groups groups, long nowMillis) {
        return upkeep.commands(groups, IMAGE, false, nowMillis, nowMillis).stream()
                .map(command -> ((GroupCommand.ExpireOffsets) command).groups())
                .toList();
    }

    @Test
    void shouldRemoveUnusedGroupsBeyondTheLimitAtOnceAndTheRestAfterTheInterval() {
        Groups groups = groups(10 * GroupUpkeep.UNUSED_GROUPS_MAX, number -> GroupEntry.empty("g" + number, 0))
                .with(committed("used", TOPIC.partitionId(0)));

        List<List<String>> atOnce = expired(groups, 1);
        for (String name : atOnce.stream().flatMap(List::stream).toList()) {
            groups = groups.without(name);
        }

        assertThat(atOnce).hasSize(9).allMatch(names -> names.size() == GroupUpkeep.GROUPS_PER_COMMAND_MAX);
        assertThat(expired(groups, INTERVAL)).isEmpty();
        assertThat(expired(groups, INTERVAL + 1).get(0))
                .hasSize(GroupUpkeep.UNUSED_GROUPS_MAX)
                .doesNotContain("used");
    }

    @Test
    void shouldSplitLongNamesIntoCommandsThatFit() {
        int length = 16 << 10;
        int perCommand = GroupUpkeep.NAME_BYTES_PER_COMMAND_MAX / length;
        Groups groups = groups(10 * perCommand, number -> committed(number + "x".repeat(length), TOPIC.partitionId(0)));

        assertThat(expired(groups, RETENTION + 1)).hasSize(10).allMatch(names -> names.size() == perCommand);
    }

    @Test
    void shouldNameOnlyTheGroupsThatATopicChangeAffects() {
        Groups unaffected = groups(100, number -> committed("g" + number, TOPIC.partitionId(0)));

        assertThat(upkeep.commands(unaffected, IMAGE, true, 1, 1)).isEmpty();
        assertThat(upkeep.commands(unaffected.with(committed("outdated", PURGED)), IMAGE, true, 1, 1))
                .containsExactly(new GroupCommand.FollowTopics(List.of("outdated"), 1));
    }

    @Test
    void shouldUseOnlyReleasedCommandsBelowTheFifthLevel() {
        Groups groups = Groups.NONE.with(GroupEntry.empty("unused", RETENTION)).with(committed("outdated", PURGED));
        MetadataImage old = IMAGE.withFeatureLevel(4);

        assertThat(upkeep.commands(groups, old, true, RETENTION + 1, RETENTION + 1))
                .containsExactly(
                        new GroupCommand.FollowTopics(RETENTION + 1), new GroupCommand.Expire(List.of("outdated"), 1));
    }
}
