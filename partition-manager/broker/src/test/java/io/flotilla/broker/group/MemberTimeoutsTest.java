package io.flotilla.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupChange;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.GroupRebalancer;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.group.KafkaMember;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.SubscribedTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MemberTimeoutsTest {
    private static final int SESSION = 1_000;
    private static final int REVOCATION = 5_000;
    private static final SubscribedTopics TOPICS =
            SubscribedTopics.of(Map.of("t", new SubscribedTopics.Partitions(new UUID(0, 1), 4)));
    private static final MemberKey A = new MemberKey("g", "a");

    private final MemberTimeouts clock = new MemberTimeouts();
    private ConsumerGroup group = ConsumerGroup.empty("g");

    private static ConsumerGroup done(GroupChange change) {
        return ((GroupChange.Done) change).group();
    }

    private void join(String id) {
        MemberInfo info = new MemberInfo(id, Optional.of(id), "", "", Optional.empty(), SESSION, REVOCATION);
        group = done(GroupRebalancer.join(group, TOPICS, info, Set.of("t"), 0));
    }

    private Groups groups() {
        return Groups.NONE.with(GroupEntry.empty("g", 0).with(group, 0));
    }

    @Test
    void shouldGiveWhoeverItSeesFirstAllTheTime() {
        join("a");

        assertThat(clock.overdue(groups(), 50_000)).isEmpty();
        assertThat(clock.overdue(groups(), 50_000 + SESSION - 1)).isEmpty();
        assertThat(clock.overdue(groups(), 50_000 + SESSION))
                .containsExactly(new MemberTimeouts.Overdue(A, "a has sent no heartbeat for 1.0 s"));
    }

    @Test
    void shouldCountFromTheLastSignOfLife() {
        join("a");
        clock.heartbeat(A, 100);
        clock.heartbeat(A, 900);

        assertThat(clock.overdue(groups(), 1_899)).isEmpty();
        assertThat(clock.silentMillis(A, 1_899)).hasValue(999);
        assertThat(clock.overdue(groups(), 1_900)).hasSize(1);
    }

    @Test
    void shouldRestartForANextCoordinator() {
        join("a");
        clock.heartbeat(A, 0);
        clock.reset();

        assertThat(clock.overdue(groups(), 5_000)).isEmpty();
        assertThat(clock.silentMillis(A, 5_000)).isEmpty();
        assertThat(clock.overdue(groups(), 6_000)).hasSize(1);
    }

    @Test
    void shouldRemoveAMemberThatIsAwayForTooLong() {
        join("a");
        clock.heartbeat(A, 0);
        group = done(GroupRebalancer.leaveTemporarily(group, TOPICS, "a", 0));

        assertThat(clock.overdue(groups(), SESSION).get(0).reason()).isEqualTo("a has been away for 1.0 s");
    }

    @Test
    void shouldRemoveAMemberThatDoesNotGivePartitionsUpHoweverAliveItIs() {
        join("a");
        clock.heartbeat(A, 0);
        assertThat(clock.overdue(groups(), 0)).isEmpty();
        join("b");
        long told = 100;
        for (long now = told; now < told + REVOCATION; now += 500) {
            clock.heartbeat(A, now);
            clock.heartbeat(new MemberKey("g", "b"), now);
            assertThat(clock.overdue(groups(), now)).as("at %d", now).isEmpty();
        }
        GroupMember a = group.member("a").orElseThrow();
        assertThat(clock.revocationLeftMillis(A, a, told + REVOCATION - 10)).hasValue(10);

        clock.heartbeat(A, told + REVOCATION);
        clock.heartbeat(new MemberKey("g", "b"), told + REVOCATION);

        assertThat(clock.overdue(groups(), told + REVOCATION))
                .containsExactly(new MemberTimeouts.Overdue(A, "a has not released 2 partitions within 5.0 s"));
    }

    @Test
    void shouldRemoveAClassicMemberThatDoesNotRejoinHoweverAliveItIs() {
        MemberInfo info = new MemberInfo("a", Optional.empty(), "", "", Optional.empty(), SESSION, REVOCATION)
                .withKafka(Optional.of(new KafkaMember("", List.of("range"), 0)));
        group = done(GroupRebalancer.join(group, TOPICS, info, Set.of("t"), 0));
        Groups waiting = groups();
        for (long now = 0; now < REVOCATION; now += 500) {
            clock.heartbeat(A, now);
            assertThat(clock.overdue(waiting, now)).as("at %d", now).isEmpty();
        }

        assertThat(clock.overdue(waiting, REVOCATION))
                .containsExactly(new MemberTimeouts.Overdue(A, "a has not rejoined within 5.0 s"));
    }

    @Test
    void shouldRestartTheSessionsOfAGroupThatIsUpgraded() {
        join("a");
        GroupEntry upgraded = groups().group("g").orElseThrow();
        GroupEntry classic = new GroupEntry(
                group.withEpoch(0), upgraded.offsets(), 0, Optional.of(ClassicProtocol.ofType("consumer")));
        clock.heartbeat(A, 0);
        assertThat(clock.overdue(Groups.NONE.with(classic), 10 * SESSION)).isEmpty();

        assertThat(clock.overdue(Groups.NONE.with(upgraded), 10 * SESSION)).isEmpty();
        assertThat(clock.overdue(Groups.NONE.with(upgraded), 11 * SESSION)).hasSize(1);
    }

    @Test
    void shouldForgetThoseThatAreGone() {
        join("a");
        clock.heartbeat(A, 0);

        clock.overdue(Groups.NONE, 1);

        assertThat(clock.silentMillis(A, 1)).isEmpty();
    }
}
