package io.flotilla.raftlog.raft.ratis.election;

import static io.flotilla.raftlog.raft.RaftSettings.Elections.FIRST_TIMEOUT_GROUPS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.RaftSettings.Elections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FirstElectionTimeoutTest {
    private static final Duration LONG = Elections.DEFAULT.timeoutMin();
    private static final Duration SHORT = Elections.DEFAULT.firstTimeoutMin();

    private final List<Duration> told = new ArrayList<>();
    private final FirstElectionTimeout elections =
            new FirstElectionTimeout(Elections.DEFAULT, (min, max) -> told.add(min));

    private static GroupId group(int number) {
        return new GroupId(new UUID(1, number));
    }

    @Test
    void shouldLeaveAFewGroupsTheirShortTimeoutsHoweverOftenTheyAreAdded() {
        IntStream.range(0, 2 * FIRST_TIMEOUT_GROUPS_MAX).forEach(number -> elections.add(group(number / 2)));

        assertThat(told).isEmpty();
    }

    @Test
    void shouldBePatientUntilMostMembersHaveSeenALeader() {
        IntStream.rangeClosed(0, FIRST_TIMEOUT_GROUPS_MAX).forEach(number -> elections.add(group(number)));
        assertThat(told).containsExactly(LONG);

        elections.remove(group(0));

        assertThat(told).containsExactly(LONG, SHORT);
    }
}
