package io.flotilla.broker.group.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.partition.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupStallsTest {
    private static final UUID TOPIC = new UUID(0, 1);

    private GroupStalls stalls = GroupStalls.NONE;
    private long nowMillis;

    private static PartitionLag lag(int partition, long committed, long logStart, long end) {
        return new PartitionLag(
                new PartitionId(TOPIC, partition),
                OptionalLong.of(committed),
                OptionalLong.of(logStart),
                OptionalLong.of(end),
                OptionalLong.of(end - Math.max(committed, logStart)),
                OptionalLong.empty(),
                Optional.empty());
    }

    private Optional<GroupStalls.Stall> measure(boolean hasMembers, PartitionLag... partitions) {
        return measure(new Membership(1, hasMembers ? Set.of("a") : Set.of()), partitions);
    }

    private Optional<GroupStalls.Stall> measure(Membership membership, PartitionLag... partitions) {
        nowMillis += 10_000;
        stalls = stalls.after(
                Stream.of(new GroupStalls.Measurement("g", membership, false, List.of(partitions))), nowMillis);
        return Optional.ofNullable(stalls.worstByTopic("g").get(TOPIC));
    }

    @Test
    void shouldFindTheStalledPartitionWhileAnotherHasMoreLag() {
        measure(true, lag(0, 10, 0, 9_000), lag(1, 5, 0, 10));
        measure(true, lag(0, 20, 0, 9_000), lag(1, 5, 0, 20));

        assertThat(measure(true, lag(0, 30, 0, 9_000), lag(1, 5, 0, 40)))
                .contains(new GroupStalls.Stall(lag(1, 5, 0, 40), Duration.ofSeconds(20), 30, false, 0));
    }

    @Test
    void shouldBeginAgainWhenTheFirstMemberJoins() {
        measure(false, lag(0, 5, 0, 10));

        assertThat(measure(false, lag(0, 5, 0, 10))).isPresent();
        assertThat(measure(true, lag(0, 5, 0, 10))).isEmpty();
    }

    @Test
    void shouldIgnoreALagOfOneRecord() {
        measure(true, lag(0, 9, 0, 10));

        assertThat(measure(true, lag(0, 9, 0, 10))).isEmpty();
    }

    @Test
    void shouldReportDeletedRecordsAtOnceAndFirst() {
        measure(true, lag(0, 5, 0, 10));

        assertThat(measure(true, lag(0, 5, 0, 10), lag(1, 5, 10, 10)))
                .map(GroupStalls.Stall::lag)
                .contains(lag(1, 5, 10, 10));
    }

    @Test
    void shouldKeepOnlyTheGroupsOfTheLastMeasurement() {
        for (int round = 0; round < 100; round++) {
            stalls = stalls.after(
                    Stream.of(round, round + 1)
                            .map(group -> new GroupStalls.Measurement(
                                    "g" + group, new Membership(1, Set.of("a")), true, List.of(lag(0, 5, 0, 10)))),
                    round);
        }

        assertThat(stalls.rebalancingFor("g99")).contains(Duration.ofMillis(1));
        assertThat(stalls.worstByTopic("g99")).hasSize(1);
        assertThat(stalls.rebalancingFor("g98")).isEmpty();
        assertThat(stalls.worstByTopic("g98")).isEmpty();
    }

    @Test
    void shouldCountTheRestartsOfAMemberThatNoMeasurementSees() {
        measure(new Membership(2, Set.of()), lag(0, 5, 0, 10));
        measure(new Membership(10, Set.of()), lag(0, 5, 0, 10));
        measure(new Membership(19, Set.of("ninth")), lag(0, 5, 0, 10));
        measure(new Membership(20, Set.of()), lag(0, 5, 0, 10));
        nowMillis += Duration.ofDays(1).toMillis();

        assertThat(measure(new Membership(20, Set.of()), lag(0, 5, 0, 10)))
                .map(GroupStalls.Stall::restarts)
                .contains(9);
        assertThat(measure(new Membership(21, Set.of("fixed")), lag(0, 6, 0, 10)))
                .isEmpty();
    }

    @Test
    void shouldNotTakeADeploymentOfManyMembersForRestarts() {
        Optional<GroupStalls.Stall> stall = Optional.empty();
        for (int replaced = 0; replaced <= 20; replaced++) {
            Set<String> members = IntStream.range(replaced, replaced + 20)
                    .mapToObj(Integer::toString)
                    .collect(Collectors.toSet());
            stall = measure(new Membership(20 + 2 * replaced, members), lag(0, 5, 0, 10));
        }

        assertThat(stall).map(GroupStalls.Stall::restarts).contains(0);
    }

    @Test
    void shouldNotReportAConsumerWithoutACommitThatIsDeployedDaily() {
        PartitionLag unknown = new PartitionLag(
                new PartitionId(TOPIC, 0),
                OptionalLong.empty(),
                OptionalLong.of(0),
                OptionalLong.of(10_000),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty());
        for (int day = 0; day < 100; day++) {
            assertThat(measure(new Membership(2 * day + 1, Set.of("member-" + day)), unknown))
                    .isEmpty();
            nowMillis += Duration.ofDays(1).toMillis();
        }
    }
}
