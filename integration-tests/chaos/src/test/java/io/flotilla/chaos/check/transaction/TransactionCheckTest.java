package io.flotilla.chaos.check.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TransactionCheckTest {
    private static final int LAST = 99;
    private static final PartitionName PARTITION = new PartitionName("t", 0);
    private final Violations violations = new Violations();
    private final TransactionCheck check = new TransactionCheck(violations);

    @BeforeEach
    void commitOne() {
        run(1, Outcome.OK, false);
        readEverywhere(1, 0, 1);
    }

    @Test
    void shouldAcceptAnUnknownOutcomeEitherWay() {
        run(2, Outcome.INFO, false);
        run(3, Outcome.INFO, false);
        run(4, Outcome.FAIL, true);
        readEverywhere(3, 0, 1);
        assertThat(anomalies()).isEmpty();
        assertThat(violations.checkedCount(CheckId.C13)).isEqualTo(5);
    }

    @Test
    void shouldReportAnAbortedRead() {
        run(2, Outcome.FAIL, false);
        read(false, false, 2, 1);
        assertThat(anomalies()).containsExactly("aborted read");
    }

    @Test
    void shouldReportALostWrite() {
        run(2, Outcome.OK, false);
        assertThat(anomalies()).containsExactly("lost write");
    }

    @Test
    void shouldReportATornTransaction() {
        run(2, Outcome.INFO, false);
        readEverywhere(2, 1);
        assertThat(anomalies()).containsExactly("torn transaction");
    }

    @Test
    void shouldReportADuplicate() {
        read(false, true, 1, 0);
        assertThat(anomalies()).containsExactly("duplicate");
    }

    @Test
    void shouldReportASecondCopy() {
        read(true, true, 1, 0);
        assertThat(anomalies()).containsExactly("records without their offsets");
    }

    @Test
    void shouldReportAMissingCopy() {
        run(2, Outcome.OK, false);
        read(false, false, 2, 0, 1);
        read(false, true, 2, 0, 1);
        assertThat(anomalies()).containsExactly("offsets without their records");
    }

    @Test
    void shouldReportAZombieThatCommits() {
        run(2, Outcome.OK, true);
        readEverywhere(2, 0, 1);
        assertThat(anomalies()).containsExactly("zombie");
    }

    @Test
    void shouldReportAZombieThatIsReadWhateverItWasTold() {
        run(2, Outcome.INFO, true);
        readEverywhere(2, 0, 1);
        assertThat(anomalies()).containsExactly("aborted read");
    }

    @Test
    void shouldReportReadersThatDoNotReachTheLastTransaction() {
        run(LAST, Outcome.OK, false);
        readEverywhere(LAST, 0);
        assertThat(end()).containsOnly("stuck reader").hasSize(4);
    }

    @Test
    void shouldReportThatNothingCommitsAfterTheFaults() {
        run(LAST, Outcome.INFO, false);
        assertThat(end()).containsExactly("stuck writer");
    }

    @Test
    void shouldReportAValueOfNoTransaction() {
        read(false, false, 1, 2);
        read(false, false, Records.FOREIGN, -1);
        assertThat(violations.count(CheckId.C2)).isEqualTo(2);
    }

    private void run(int transaction, Outcome outcome, boolean fenced) {
        check.accept(new Event.TransactionInvoked(0, transaction, 2, transaction == LAST));
        check.accept(new Event.TransactionCompleted(0, transaction, outcome, fenced, ""));
    }

    private void read(boolean copy, boolean last, int transaction, int... sequences) {
        Records records = new Records();
        for (int sequence : sequences) {
            records.add(0, transaction, sequence, 0);
        }
        check.accept(new Event.TransactionsRead(0, PARTITION, copy, last, records));
    }

    private void readEverywhere(int transaction, int... sequences) {
        for (int view = 0; view < 4; view++) {
            read(view >= 2, view % 2 == 1, transaction, sequences);
        }
    }

    private List<String> anomalies() {
        run(LAST, Outcome.OK, false);
        readEverywhere(LAST, 0, 1);
        return end();
    }

    private List<String> end() {
        check.accept(new Event.PhaseBegan(0, "final"));
        check.end();
        return violations.examples(CheckId.C13).stream()
                .map(violation -> violation.text().replaceAll(":.*", ""))
                .toList();
    }
}
