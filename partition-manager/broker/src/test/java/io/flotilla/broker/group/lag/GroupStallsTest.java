package io.flotilla.broker.group.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.partition.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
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
        nowMillis += 10_000;
        stalls = stalls.after(
                Stream.of(new GroupStalls.Measurement("g", hasMembers, false, List.of(partitions))), nowMillis);
        return Optional.ofNullable(stalls.worstByTopic("g").get(TOPIC));
    }

    @Test
    void shouldFindTheStalledPartitionWhileAnotherHasMoreLag() {
        measure(true, lag(0, 10, 0, 9_000), lag(1, 5, 0, 10));
        measure(true, lag(0, 20, 0, 9_000), lag(1, 5, 0, 20));

        assertThat(measure(true, lag(0, 30, 0, 9_000), lag(1, 5, 0, 40)))
                .contains(new GroupStalls.Stall(lag(1, 5, 0, 40), Duration.ofSeconds(20), 30, false));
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
                            .map(group ->
                                    new GroupStalls.Measurement("g" + group, true, true, List.of(lag(0, 5, 0, 10)))),
                    round);
        }

        assertThat(stalls.rebalancingFor("g99")).contains(Duration.ofMillis(1));
        assertThat(stalls.worstByTopic("g99")).hasSize(1);
        assertThat(stalls.rebalancingFor("g98")).isEmpty();
        assertThat(stalls.worstByTopic("g98")).isEmpty();
    }
}
