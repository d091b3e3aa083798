package io.flotilla.suite.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnershipCheckerTest {
    private static final PartitionName PLACE = new PartitionName("t", 0);
    private static final long MILLI = 1_000_000;

    private final OwnershipChecker ownershipChecker = new OwnershipChecker(100 * MILLI, Duration.ofMillis(7));

    @BeforeEach
    void beginWithFiveRecords() {
        assign(1, 0);
        poll(1, 0, 5);
    }

    @Test
    void shouldAcceptAHandOverAtTheCommit() {
        commit(1, 5);
        revoke(1, 100, false);
        assign(2, 107);
        poll(2, 5, 9);

        assertThat(ownershipChecker.problems()).isEmpty();
        assertThat(ownershipChecker.counts()).isEqualTo("processed=9 repeated=0 commits=1 tenures=2 take_overs=0");
        assertThat(ownershipChecker.gaps()).endsWith("longest_hand_over=0.007s longest_gap=0.007s");
    }

    @Test
    void shouldAcceptThatWhatWasNotCommittedIsProcessedAgain() {
        commit(1, 3);
        revoke(1, 100, true);
        assign(2, 107);
        poll(2, 3, 9);

        assertThat(ownershipChecker.problems()).isEmpty();
        assertThat(ownershipChecker.counts()).contains("repeated=2");
        assertThat(ownershipChecker.gaps()).endsWith("longest_hand_over=0.000s longest_gap=0.007s");
    }

    @Test
    void shouldComplainOfALongGapOnlyOnceAllMembersWereThere() {
        revoke(1, 10, false);
        assign(2, 99);
        revoke(2, 100, false);
        assign(1, 108);

        assertThat(ownershipChecker.problems()).containsExactly("t-0 was read by nobody for 8 ms after consumer 2");
    }

    @Test
    void shouldAcceptASecondReaderOnlyIfTheFirstWasCutOff() {
        assign(2, 1);
        revoke(1, 2, true);
        assign(3, 3);
        revoke(2, 4, false);

        assertThat(ownershipChecker.problems())
                .containsExactly("t-0 was given to another while consumer 2 still read it");
        assertThat(ownershipChecker.counts()).endsWith("take_overs=1");
    }

    @Test
    void shouldComplainOfASkip() {
        poll(1, 6, 9);

        assertThat(ownershipChecker.problems()).containsExactly("t-0 skips from 5 to 6 at consumer 1");
    }

    @Test
    void shouldComplainOfASuccessorThatFallsBehindTheCommit() {
        commit(1, 5);
        revoke(1, 1, false);
        assign(2, 2);
        poll(2, 2, 4);
        commit(2, 4);

        assertThat(ownershipChecker.problems())
                .containsExactly(
                        "t-0 begins at 2 with consumer 2, though 5 was committed",
                        "t-0 goes back from commit 5 to 4 of consumer 2");
    }

    private void assign(int consumer, long millis) {
        ownershipChecker.accept(new Event.Assigned(millis * MILLI, "g", consumer, 0, List.of(PLACE)));
    }

    private void revoke(int consumer, long millis, boolean lost) {
        ownershipChecker.accept(new Event.Revoked(millis * MILLI, "g", consumer, 0, List.of(PLACE), lost));
    }

    private void poll(int consumer, long from, long to) {
        Records records = new Records();
        LongStream.range(from, to).forEach(offset -> records.add(offset, 1, offset, 0));
        ownershipChecker.accept(new Event.Polled(0, 0, consumer, PLACE, records));
    }

    private void commit(int consumer, long offset) {
        ownershipChecker.accept(new Event.CommitInvoked(0, offset, "g", consumer, 0, PLACE, offset));
        ownershipChecker.accept(new Event.CommitCompleted(0, offset, "g", consumer, Outcome.OK, ""));
    }
}
