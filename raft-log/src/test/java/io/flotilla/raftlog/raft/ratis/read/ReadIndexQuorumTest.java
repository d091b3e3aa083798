package io.flotilla.raftlog.raft.ratis.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.ratis.read.VotingModel.Read;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadIndexQuorumTest {
    private static final int SEEDS = 20;

    /** A part of the shortest election timeout, as leaders are often given one. */
    private static final int LEASE_MILLIS = VotingModel.TIMEOUT_MIN_MILLIS * 3 / 10;

    private static boolean byAnswersSince(Read read) {
        return ReadIndexQuorum.isMajority(
                read.leader(),
                voters(read),
                voter -> ReadIndexQuorum.counts(
                        read.firstCall(), read.answers().get(voter).newestCall()));
    }

    private static boolean byLease(Read read) {
        return ReadIndexQuorum.isMajority(
                read.leader(),
                voters(read),
                voter -> read.answers().get(voter).sentMillis() >= read.beganMillis() - LEASE_MILLIS);
    }

    private static List<Integer> voters(Read read) {
        return IntStream.range(0, read.answers().size()).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void shouldLetNoStaleReadPass(int nodes) {
        int passed = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            VotingModel model = new VotingModel(seed, nodes, ReadIndexQuorumTest::byAnswersSince, true).run();
            assertThat(model.stale()).as("stale reads with seed %d", seed).isZero();
            passed += model.passed();
        }
        assertThat(passed).isGreaterThan(SEEDS * 100);
    }

    /** What the proof is for: a follower agrees to a pre-vote, hears from its leader again, and still votes for another. */
    @Test
    void shouldNotTakeAnswersFromBeforeTheReadForProof() {
        int stale = 0;
        for (int seed = 1; seed <= 3 * SEEDS; seed++) {
            stale += new VotingModel(seed, 3, ReadIndexQuorumTest::byLease, false)
                    .run()
                    .stale();
        }
        assertThat(stale).as("stale reads within a lease").isPositive();
    }

    @Test
    void shouldCountTheLeaderAndMoreThanHalfOfTheVoters() {
        assertThat(ReadIndexQuorum.isMajority(1, List.of(1), voter -> false)).isTrue();
        assertThat(ReadIndexQuorum.isMajority(1, List.of(1, 2), voter -> false)).isFalse();
        assertThat(ReadIndexQuorum.isMajority(1, List.of(1, 2, 3), voter -> voter == 3))
                .isTrue();
        assertThat(ReadIndexQuorum.isMajority(1, List.of(1, 2, 3, 4), voter -> voter == 3))
                .isFalse();
        assertThat(ReadIndexQuorum.isMajority(1, List.of(2, 3, 4), voter -> voter == 3))
                .isFalse(); // it has no vote itself
    }

    @Test
    void shouldCountNoAnswerBeforeThereIsOne() {
        assertThat(ReadIndexQuorum.counts(0, ReadIndexQuorum.NO_RESPONSE)).isFalse();
        assertThat(ReadIndexQuorum.counts(7, 6)).isFalse();
        assertThat(ReadIndexQuorum.counts(7, 7)).isTrue();
    }
}
