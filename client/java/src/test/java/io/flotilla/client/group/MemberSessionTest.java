package io.flotilla.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.time.LeaseClock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemberSessionTest {
    private static final long SESSION_TIMEOUT = 10_000;

    private final MemberSession memberSession = new MemberSession("member-1", 0);

    @Test
    void shouldRememberTheLastConfirmedMemberThroughSessionsThatNeverJoined() {
        assertThat(memberSession.next("member-2", 0).previousMemberId()).isEmpty();

        memberSession.confirmed(1, 0);

        assertThat(memberSession.next("member-2", 0).next("member-3", 0).previousMemberId())
                .isEqualTo("member-1");
    }

    @Test
    void shouldNotBeOverBeforeTheCoordinatorHasConfirmedIt() {
        assertThat(memberSession.isExpired(SESSION_TIMEOUT + 1, SESSION_TIMEOUT))
                .isFalse();

        memberSession.confirmed(1, 0);

        assertThat(memberSession.isExpired(SESSION_TIMEOUT + 1, SESSION_TIMEOUT))
                .isTrue();
    }

    /** The coordinator counts from when a heartbeat arrives, which is later: it gives up no earlier than the member. */
    @Test
    void shouldCountItsSessionFromWhenTheAnsweredSignOfLifeWasSent() {
        memberSession.confirmed(1, 500);
        assertThat(memberSession.isExpired(500 + SESSION_TIMEOUT, SESSION_TIMEOUT))
                .isFalse();
        assertThat(memberSession.isExpired(501 + SESSION_TIMEOUT, SESSION_TIMEOUT))
                .isTrue();

        memberSession.heartbeatAcknowledged(3_000);

        assertThat(memberSession.isExpired(3_000 + SESSION_TIMEOUT, SESSION_TIMEOUT))
                .isFalse();
        assertThat(memberSession.isExpired(3_001 + SESSION_TIMEOUT, SESSION_TIMEOUT))
                .isTrue();
    }

    @Test
    void shouldBeOverWhenTheMachineHasSleptThroughItsSession() {
        AtomicLong wallMillis = new AtomicLong(1_700_000_000_000L);
        LeaseClock clock = new LeaseClock(() -> 0, wallMillis::get); // the clock that stands still meanwhile
        long timeoutNanos = TimeUnit.SECONDS.toNanos(45);
        memberSession.confirmed(1, clock.nanos());
        assertThat(memberSession.isExpired(clock.nanos(), timeoutNanos)).isFalse();

        wallMillis.addAndGet(46_000);

        assertThat(memberSession.isExpired(clock.nanos(), timeoutNanos)).isTrue();
    }

    @Test
    void shouldKeepTheNewestEpochWhoeverTellsIt() {
        memberSession.confirmed(3, 0);
        memberSession.assigned(assignment(1, 5));
        memberSession.confirmed(4, 0);

        assertThat(memberSession.memberEpoch()).isEqualTo(5);
    }

    @Test
    void shouldAcknowledgeAnAssignmentOnce() {
        assertThat(memberSession.acknowledge(2)).isTrue();
        assertThat(memberSession.acknowledge(2)).isFalse();
        assertThat(memberSession.acknowledge(1)).isFalse();

        assertThat(memberSession.acknowledged()).isEqualTo(2);
    }

    private static Assignment assignment(int version, int memberEpoch) {
        return new Assignment(version, memberEpoch, Map.of(), Set.of(), 0);
    }
}
