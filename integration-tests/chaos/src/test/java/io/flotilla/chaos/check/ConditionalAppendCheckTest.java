package io.flotilla.chaos.check;

import static io.flotilla.chaos.check.HistoryBuilder.P;
import static io.flotilla.chaos.check.HistoryBuilder.at;
import static io.flotilla.chaos.check.core.CheckId.C1;
import static io.flotilla.chaos.check.core.CheckId.C22;
import static io.flotilla.chaos.check.core.CheckId.C27;
import static io.flotilla.chaos.check.core.CheckId.C3;
import static io.flotilla.chaos.check.core.CheckId.C4;
import static io.flotilla.chaos.check.core.CheckId.C5;
import static io.flotilla.chaos.history.Outcome.FAIL;
import static io.flotilla.chaos.history.Outcome.INFO;
import static io.flotilla.chaos.history.Outcome.OK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckResult.Status;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.Records;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Every append has two records. Most histories begin with {@link #race}, after which the partition ends at offset 2. */
final class ConditionalAppendCheckTest {
    private static final int RECORDS = 2;

    private record Value(int producer, long sequence) {}

    private record Call(Value first, Value second) {}

    private final HistoryBuilder history = new HistoryBuilder()
            .add(new Event.RunStarted(0, 1, 1, "test", 3, new TreeMap<>()))
            .phase(999, "final")
            .phase(2_000, "ended");
    private final List<Value> log = new ArrayList<>();
    private long sequence;

    @Test
    void shouldAcceptOneWinnerForEachOffset() {
        race();
        store(append(3, 4, 2, 2, OK, 4));
        append(5, 6, 1, 2, FAIL, 4);
        append(7, 8, 1, 1L << 40, FAIL, 4);

        CheckReport report = check();

        assertValid(report);
        assertThat(report.counters())
                .containsEntry("conditional appends acknowledged", 2L)
                .containsEntry("conditional appends refused", 3L)
                .containsEntry("conditional appends refused in a race", 1L);
    }

    @Test
    void shouldSkipAHistoryWithoutConditionalAppends() {
        CheckReport report = check();

        assertThat(report.passes()).isTrue();
        assertThat(report.of(C27).status()).isEqualTo(Status.SKIPPED);
    }

    @Test
    void shouldReportASecondWinnerAtALaterOffset() {
        race();
        store(append(1, 2, 3, 0, OK, 4));

        assertFinding("that expected offset 0 was acknowledged at offset 2", C27);
    }

    @Test
    void shouldReportTwoWinnersAtOneOffset() {
        race();
        append(1, 2, 3, 0, OK, 2);

        assertThat(check().violated()).containsExactly(C1, C5);
    }

    @Test
    void shouldReportARefusedRetryOfASuccess() {
        race();
        store(append(3, 4, 1, 2, FAIL, 4));

        assertThat(check().violated()).containsExactly(C3, C27);
    }

    @Test
    void shouldReportARefusalThatNamesTheExpectedOffset() {
        race();
        append(3, 4, 1, 2, FAIL, 2);

        assertFinding("that very end offset", C27);
    }

    @Test
    void shouldReportARefusalThatMissesAnAcknowledgedAppend() {
        race();
        store(append(3, 4, 1, 2, OK, 4));
        append(5, 6, 2, 4, FAIL, 2);

        assertFinding("refused with end offset 2, but 4 was known", C27);
    }

    @Test
    void shouldReportARefusalThatGoesBackFromAnEarlierRefusal() {
        race();
        store(append(3, 4, 3, 2, INFO, -1));
        append(5, 6, 1, 2, FAIL, 4);
        append(7, 8, 2, 0, FAIL, 2);

        assertFinding("refused with end offset 2, but 4 was known", C27);
    }

    @Test
    void shouldAcceptASlowRefusalThatNamesAnyEndOffsetDuringItsCall() {
        race();
        append(3, 12, 2, 0, FAIL, 2);
        append(3, 12, 3, 0, FAIL, 500);
        for (int i = 1; i < 800; i++) {
            store(append(3 + i / 100.0, 3.005 + i / 100.0, 1, 2L * i, OK, 2L * i + 2));
        }

        assertValid(check());
    }

    @Test
    void shouldAcceptARefusalThatArrivesBeforeTheWinnersAcknowledgement() {
        race();
        store(append(3, 6, 1, 2, OK, 4));
        append(4, 5, 2, 2, FAIL, 4);

        assertValid(check());
    }

    @Test
    void shouldReportARefusalThatNamesTheEndOfALaterAppend() {
        race();
        append(3, 4, 2, 2, FAIL, 4);
        store(append(5, 6, 1, 2, OK, 4));

        assertFinding("refused with end offset 4, where no stored append", C27);
    }

    @Test
    void shouldReportARefusalThatNamesTheMiddleOfAnAppend() {
        race();
        store(append(3, 6, 1, 2, OK, 4));
        append(4, 5, 2, 2, FAIL, 3);

        assertFinding("refused with end offset 3, where no stored append", C27);
    }

    @Test
    void shouldReportARefusalThatNamesTheEndOfAnAppendThatWasNeverStored() {
        race();
        append(3, 4, 3, 2, INFO, -1);
        append(5, 6, 1, 2, FAIL, 4);

        assertFinding("refused with end offset 4, where no stored append", C27);
    }

    @Test
    void shouldAcceptAnUnknownOutcomeEitherWay() {
        race();
        append(3, 4, 3, 2, INFO, -1);
        store(append(3, 4, 4, 2, INFO, -1));
        append(5, 6, 1, 2, FAIL, 4);

        assertValid(check());
    }

    @Test
    void shouldReportAnUnknownOutcomeThatIsStoredElsewhere() {
        race();
        store(append(1, 2, 3, 0, INFO, -1));

        assertFinding("its record 0 is stored at offset 2", C27);
    }

    @Test
    void shouldTreatAnAppendThatNeverEndedAsUnknown() {
        race();
        history.add(new Event.ConditionalInvoked(at(998), 3, P, 3, 0, 1, 0))
                .add(new Event.SendInvoked(at(998), 1_000, 3, P, 3, 0, 1));
        log.add(new Value(3, 0));

        assertFinding("its record 0 is stored at offset 2", C27);
    }

    @Test
    void shouldReportAnUnknownOutcomeThatIsStoredInPart() {
        race();
        log.add(append(3, 4, 3, 2, INFO, -1).first());

        assertFinding("only 1 of its 2 records are stored", C27);
    }

    @Test
    void shouldReportAnUnknownOutcomeThatIsStoredTwice() {
        race();
        Call unknown = append(3, 4, 3, 2, INFO, -1);
        store(unknown);
        store(unknown);

        assertFinding("its record 0 is stored again at offset 4", C4, C27);
    }

    @Test
    void shouldNotDecideAnUnknownOutcomeWithoutTheFinalLog() {
        race();
        append(3, 4, 3, 2, INFO, -1);
        append(5, 6, 1, 2, FAIL, 4);

        assertThat(history.check().of(C27).status()).isEqualTo(Status.UNKNOWN);
    }

    @Test
    void shouldFailARunWithoutAWinner() {
        store(append(1, 2, 1, 0, INFO, -1));
        append(1, 2, 2, 0, FAIL, 2);

        assertThat(check().violated()).containsExactly(C22);
    }

    @Test
    void shouldFailARunWhoseWritersNeverRaced() {
        store(append(1, 2, 1, 0, OK, 2));
        append(3, 4, 2, 0, FAIL, 2);
        append(5, 6, 2, 9, FAIL, 2);

        assertThat(check().violated()).containsExactly(C22);
    }

    @Test
    void shouldNotCountRefusalsAsFailuresOfAHealthyCluster() {
        race();
        for (int i = 0; i < 100; i++) {
            append(3 + 2 * i, 3.1 + 2 * i, 2, 0, FAIL, 2);
        }

        assertValid(check());
    }

    private void race() {
        store(append(1, 2, 1, 0, OK, 2));
        append(1, 2, 2, 0, FAIL, 2);
    }

    /** Adds an append from one time to another, in seconds. A writer's number is that of its process and its producer. */
    @CanIgnoreReturnValue
    private Call append(double from, double to, int writer, long expected, Outcome outcome, long endOffset) {
        history.add(new Event.ConditionalInvoked(at(from), writer, P, writer, sequence, RECORDS, expected))
                .add(new Event.ConditionalCompleted(at(to), writer, outcome, endOffset));
        var call = new Call(new Value(writer, sequence), new Value(writer, sequence + 1));
        String error = outcome == FAIL ? Event.SendCompleted.END_OFFSET_MISMATCH : "";
        for (int i = 0; i < RECORDS; i++) {
            long offset = outcome == OK ? endOffset - RECORDS + i : -1;
            history.add(new Event.SendInvoked(at(from), sequence, writer, P, writer, sequence, 1))
                    .add(new Event.SendCompleted(at(to), sequence, writer, outcome, offset, error));
            sequence++;
        }
        return call;
    }

    private void store(Call call) {
        log.add(call.first());
        log.add(call.second());
    }

    private CheckReport check() {
        var records = new Records();
        log.forEach(value -> records.add(records.size(), value.producer(), value.sequence(), 0));
        return history.add(new Event.FinalRead(at(1_000), P, Event.FinalRead.FROM_LEADER, records))
                .add(new Event.FinalBounds(at(1_001), P, Event.FinalRead.FROM_LEADER, 0, log.size(), ""))
                .check();
    }

    private static void assertValid(CheckReport report) {
        assertThat(report.verdict()).as(report.toText()).isEqualTo(Status.VALID);
        assertThat(report.of(C27).status()).isEqualTo(Status.VALID);
    }

    private void assertFinding(String text, CheckId... violated) {
        CheckReport report = check();
        assertThat(report.violated()).as(report.toText()).containsExactly(violated);
        assertThat(report.of(C27).examples().get(0)).contains(text);
    }
}
