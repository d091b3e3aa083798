package io.flotilla.raftlog.raft.ratis.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.raft.ratis.election.FastFailoverRules.Timeouts;
import io.flotilla.raftlog.raft.ratis.election.FastFailoverRules.View;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

class FastFailoverRulesTest {
    private static final RaftPeerId LEADER = RaftPeerId.valueOf("1-a");
    private static final List<RaftPeerId> LEFT =
            List.of(RaftPeerId.valueOf("2-b"), RaftPeerId.valueOf("3-c"), RaftPeerId.valueOf("4-d"));
    private static final TermIndex LAST = TermIndex.valueOf(5, 100);

    private static View follower(TermIndex last) {
        return new View(true, LEADER, 5, last);
    }

    @Test
    void shouldGiveEachMemberATurnOfItsOwn() {
        for (int group = 0; group < 20; group++) {
            Set<Integer> turns = new TreeSet<>();
            for (RaftPeerId member : LEFT) {
                turns.add(FastFailoverRules.rank(new UUID(7, group), member, LEFT));
            }
            assertThat(turns).containsExactly(0, 1, 2);
        }
    }

    @Test
    void shouldAgreeOnTheOrderWhateverThatOfThePeers() {
        UUID group = new UUID(7, 7);
        List<RaftPeerId> other = List.of(LEFT.get(2), LEFT.get(0), LEFT.get(1));

        for (RaftPeerId member : LEFT) {
            assertThat(FastFailoverRules.rank(group, member, other))
                    .isEqualTo(FastFailoverRules.rank(group, member, LEFT));
        }
    }

    @Test
    void shouldSpreadTheGroupsOfOneLeaderOverAllThatAreLeft() {
        for (RaftPeerId member : LEFT) {
            long first = IntStream.range(0, 300)
                    .filter(group -> FastFailoverRules.rank(new UUID(7, group), member, LEFT) == 0)
                    .count();
            assertThat(first).isBetween(90L, 110L);
        }
    }

    @Test
    void shouldRefuseATurnToAMemberThatIsNotLeft() {
        assertThatThrownBy(() -> FastFailoverRules.rank(new UUID(7, 7), LEADER, LEFT))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1-a");
    }

    @Test
    void shouldStandOnlyAsAFollowerOfTheLostLeaderWithAnEntryOfItsTerm() {
        assertThat(FastFailoverRules.mayStartElection(follower(LAST), LEADER)).isTrue();
        assertThat(FastFailoverRules.mayStartElection(follower(LAST), LEFT.get(0)))
                .isFalse();
        assertThat(FastFailoverRules.mayStartElection(follower(TermIndex.valueOf(4, 100)), LEADER))
                .isFalse();
        assertThat(FastFailoverRules.mayStartElection(new View(true, LEADER, 5, null), LEADER))
                .isFalse();
        assertThat(FastFailoverRules.mayStartElection(new View(false, LEADER, 5, LAST), LEADER))
                .isFalse();
        assertThat(FastFailoverRules.mayStartElection(new View(true, null, 5, LAST), LEADER))
                .isFalse();
    }

    @Test
    void shouldSupportNobodyWhileItHearsFromTheLeader() {
        assertThat(FastFailoverRules.grantsPreVote(follower(LAST), true, 5, LAST))
                .isTrue();
        assertThat(FastFailoverRules.grantsPreVote(follower(LAST), false, 5, LAST))
                .isFalse();
    }

    @Test
    void shouldSupportNoCandidateThatHasLess() {
        assertThat(FastFailoverRules.grantsPreVote(follower(LAST), true, 5, TermIndex.valueOf(5, 101)))
                .isTrue();
        assertThat(FastFailoverRules.grantsPreVote(follower(LAST), true, 5, TermIndex.valueOf(5, 99)))
                .isFalse();
        assertThat(FastFailoverRules.grantsPreVote(follower(LAST), true, 5, TermIndex.valueOf(4, 200)))
                .isFalse();
        assertThat(FastFailoverRules.grantsPreVote(new View(true, LEADER, 5, null), true, 5, LAST))
                .isFalse();
    }

    @Test
    void shouldBeTiedOnlyWithACandidateThatHasTheSameLastEntry() {
        View member = follower(LAST);

        assertThat(FastFailoverRules.isTied(member, TermIndex.valueOf(5, 100))).isTrue();
        assertThat(FastFailoverRules.isTied(member, TermIndex.valueOf(5, 101))).isFalse();
        assertThat(FastFailoverRules.isTied(member, TermIndex.valueOf(6, 100))).isFalse();
    }

    @Test
    void shouldSupportNobodyOfAnotherTermOrInAnotherRole() {
        assertThat(FastFailoverRules.grantsPreVote(follower(LAST), true, 4, LAST))
                .isFalse();
        assertThat(FastFailoverRules.grantsPreVote(follower(LAST), true, 6, LAST))
                .isFalse();
        assertThat(FastFailoverRules.grantsPreVote(new View(false, LEADER, 5, LAST), true, 5, LAST))
                .isFalse();
    }

    @Test
    void shouldLoseAPeerOnlyAfterTheSilenceThatItWasAwakeFor() {
        Timeouts timeouts = new Timeouts(300, 1500);
        long day = TimeUnit.DAYS.toMillis(1);

        assertThat(FastFailoverRules.isSilent(OptionalLong.of(1500), day, timeouts))
                .isTrue();
        assertThat(FastFailoverRules.isSilent(OptionalLong.of(1499), day, timeouts))
                .isFalse();
        assertThat(FastFailoverRules.isSilent(OptionalLong.of(day), 100, timeouts))
                .isFalse();
        assertThat(FastFailoverRules.isSilent(OptionalLong.empty(), day, timeouts))
                .isFalse();
    }

    @Test
    void shouldTakeTheLeaseAsLongAsRatisDoes() {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
        RaftServerConfigKeys.Read.setLeaderLeaseTimeoutRatio(properties, 0.3);

        assertThat(Timeouts.of(properties)).isEqualTo(new Timeouts(300, 1500));
    }

    @Test
    void shouldTakeMoreThanHalfOfAllVoters() {
        assertThat(FastFailoverRules.majority(3)).isEqualTo(2);
        assertThat(FastFailoverRules.majority(4)).isEqualTo(3);
        assertThat(FastFailoverRules.majority(5)).isEqualTo(3);
    }
}
