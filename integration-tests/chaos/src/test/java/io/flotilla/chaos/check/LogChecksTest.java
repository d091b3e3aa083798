package io.flotilla.chaos.check;

import static io.flotilla.chaos.history.Outcome.FAIL;
import static io.flotilla.chaos.history.Outcome.INFO;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckResult.Status;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LogChecksTest {
    @Test
    void shouldAcceptUnknownOutcomesStoredOrNot() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .send(3, 4, 1, 0, INFO, -1)
                .send(5, 6, 2, 0, INFO, -1)
                .finalLog(0, 0, 2, 0, 0, 0, 1, 2, 0);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldExplainALostWrite() {
        CheckReport report = new HistoryBuilder()
                .fault(0.5, 1, "N1", "armed")
                .fault(0.6, 1, "N1", "verified")
                .ok(1, 2, 0, 0, 0)
                .ok(3, 4, 0, 1, 1)
                .add(new Event.LeaderSeen(0, HistoryBuilder.P, 1, 1))
                .add(new Event.LeaderSeen(5, HistoryBuilder.P, 2, 2))
                .finalLog(0, 0, 1, 0, 0, 0)
                .check();

        assertThat(report.violated()).containsExactly(CheckId.C1);
        assertThat(report.of(CheckId.C1).examples().get(0))
                .contains("0/1 was acknowledged at offset 1", "op 2", "process 0", "episode 1 N1 on [1]");
    }

    @Test
    void shouldAcceptRemovedBeginnings() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .ok(3, 4, 0, 1, 1)
                .position(5, 100, 0)
                .poll(6, 100, 0, 0, 0, 1, 0, 1)
                .finalLog(0, 1, 2, 1, 0, 1);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldNotCallAnythingLostOrFoundWithoutAFinalRead() {
        CheckReport report = new HistoryBuilder().ok(1, 2, 0, 0, 0).check();

        assertThat(report.of(CheckId.C1).status()).isEqualTo(Status.UNKNOWN);
        assertThat(report.violated()).isEmpty();
    }

    /** Acknowledged are the values 0, 1 and 2 of producer 0; one of producer 1 may have been stored. */
    private static HistoryBuilder brokenOff() {
        return new HistoryBuilder()
                .send(1, 2, 1, 0, INFO, -1)
                .ok(1, 2, 0, 0, 0)
                .ok(3, 4, 0, 1, 1)
                .ok(5, 6, 0, 2, 2);
    }

    @Test
    void shouldFindLossWithoutAFinalReadWhereConsumersHaveReadOn() {
        assertThat(brokenOff().poll(7, 100, 0, 0, 0, 1, 1, 0, 2, 0, 2).check().violated())
                .containsExactly(CheckId.C1, CheckId.C5);
        assertThat(brokenOff()
                        .poll(7, 100, 0, 0, 0)
                        .poll(8, 100, 2, 0, 2)
                        .check()
                        .violated())
                .containsExactly(CheckId.C1, CheckId.C9);
    }

    @Test
    void shouldNotCallLostWhatNoConsumerHasReadPast() {
        CheckReport report = brokenOff()
                .poll(7, 100, 0, 0, 0)
                .position(8, 100, 2)
                .poll(9, 100, 2, 0, 2)
                .check();

        assertThat(report.violated()).isEmpty();
        assertThat(report.of(CheckId.C1).status()).isEqualTo(Status.UNKNOWN);
    }

    @Test
    void shouldNotCallLostWhatAnotherConsumerHasSeen() {
        var historyBuilder =
                brokenOff().poll(7, 100, 0, 0, 0).poll(8, 100, 2, 0, 2).poll(9, 101, 1, 0, 1);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C9);
    }

    @Test
    void shouldFindARollbackWithoutAFinalReadWhereConsumersDisagree() {
        var historyBuilder = new HistoryBuilder()
                .send(1, 2, 0, 0, INFO, -1)
                .send(1, 2, 1, 0, INFO, -1)
                .poll(7, 100, 0, 0, 0)
                .poll(8, 101, 0, 1, 0);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C5, CheckId.C11);
    }

    @Test
    void shouldCheckByAFinalReadThatBrokeOffAsFarAsItCame() {
        var historyBuilder = brokenOff()
                .poll(7, 100, 0, 0, 0, 1, 0, 1, 2, 0, 2)
                .add(new Event.FinalRead(
                        HistoryBuilder.at(1_000),
                        HistoryBuilder.P,
                        Event.FinalRead.FROM_LEADER,
                        HistoryBuilder.records(0, 0, 0, 1, 1, 0)));

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C1, CheckId.C5, CheckId.C11);
    }

    @Test
    void shouldAcceptAFailedSendThatWasTriedBeforeWithUnknownOutcome() {
        var historyBuilder = new HistoryBuilder()
                .send(1, 2, 0, 0, INFO, -1)
                .send(3, 4, 0, 0, FAIL, -1)
                .finalLog(0, 0, 1, 0, 0, 0);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldAllowPlainProducersToRepeatAndReorder() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 4, 20, 0, 1)
                .ok(2, 3, 20, 1, 0)
                .finalLog(0, 0, 3, 0, 20, 1, 1, 20, 0, 2, 20, 1);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldNotAllowIdempotentOnesTo() {
        var historyBuilder =
                new HistoryBuilder().ok(1, 4, 0, 0, 1).ok(2, 3, 0, 1, 0).finalLog(0, 0, 3, 0, 0, 1, 1, 0, 0, 2, 0, 1);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C4, CheckId.C8);
    }

    @Test
    void shouldCheckAResentValueByItsFirstAttempt() {
        var historyBuilder = new HistoryBuilder()
                .send(1, 2, 0, 0, INFO, -1) // stored at 0
                .ok(3, 4, 1, 0, 1)
                .ok(5, 6, 0, 0, 0)
                .finalLog(0, 0, 2, 0, 0, 0, 1, 1, 0);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldAcceptReplicasThatLagOrHaveStoredSomethingLate() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .ok(1, 2, 1, 0, 1)
                .send(3, 4, 2, 0, INFO, -1)
                .finalLog(0, 0, 2, 0, 0, 0, 1, 1, 0)
                .finalLog(1, 0, 1, 0, 0, 0)
                .finalLog(2, 0, 3, 0, 0, 0, 1, 1, 0, 2, 2, 0);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldTakeNoReplicaForEqualWhoseFilesCannotBeRead() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .finalLog(0, 0, 1, 0, 0, 0)
                .finalLog(1, 0, 1, 0, 0, 0)
                .add(new Event.FinalBounds(
                        HistoryBuilder.at(1_000), HistoryBuilder.P, 2, 1, 1, "")); // it has nothing to lose
        assertThat(historyBuilder.check().violated()).isEmpty();

        historyBuilder.add(new Event.FinalBounds(HistoryBuilder.at(1_000), HistoryBuilder.P, 3, 0, 1, ""));

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C16);
    }

    @Test
    void shouldNotCallReplicasEqualOfWhichOneWasNotRead() {
        var historyBuilder = new HistoryBuilder()
                .topic(Map.of())
                .ok(1, 2, 0, 0, 0)
                .finalLog(0, 0, 1, 0, 0, 0)
                .finalLog(1, 0, 1, 0, 0, 0)
                .finalLog(2, 0, 1, 0, 0, 0);
        assertThat(historyBuilder.check().of(CheckId.C16).status()).isEqualTo(Status.VALID);

        historyBuilder.phase(900, Event.PhaseBegan.REPLICAS);
        assertThat(historyBuilder.check().of(CheckId.C16).status()).isEqualTo(Status.UNKNOWN);

        historyBuilder.finalLog(3, 0, 1, 0, 0, 0);
        assertThat(historyBuilder.check().of(CheckId.C16).status()).isEqualTo(Status.VALID);
    }

    @Test
    void shouldAcceptConsumersThatSeekAndStartAnywhere() {
        var historyBuilder = new HistoryBuilder();
        var records = new long[30];
        for (int i = 0; i < 10; i++) {
            historyBuilder.ok(i + 1, i + 1.5, 0, i, i);
            records[3 * i] = i;
            records[3 * i + 2] = i;
        }
        historyBuilder
                .poll(20, 100, 4, 0, 4, 5, 0, 5)
                .position(21, 100, 8)
                .poll(22, 100, 8, 0, 8)
                .position(23, 100, 0)
                .poll(24, 100, 0, 0, 0)
                .finalLog(0, 0, 10, records);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldReportWhatIsReadBelowTheLogStartOnlyIfItWasAskedForLater() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .ok(3, 4, 0, 1, 1)
                .position(5, 100, 0)
                .add(new Event.TrimInvoked(HistoryBuilder.at(6), 99, 51, HistoryBuilder.P, 1))
                .add(new Event.TrimCompleted(HistoryBuilder.at(7), 99, 51, Outcome.OK, ""))
                .poll(8, 100, 0, 0, 0)
                .finalLog(0, 1, 2, 1, 0, 1);
        assertThat(historyBuilder.check().violated()).isEmpty();

        historyBuilder.position(10, 101, 0).poll(11, 101, 0, 0, 0);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C15);
    }

    @Test
    void shouldNotTakeAFinalReadThatBrokeOffForTheLog() {
        var brokenOff = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .ok(1, 2, 0, 1, 1)
                .bound(3, 4, true, 2)
                .add(new Event.FinalRead(
                        HistoryBuilder.at(1_000),
                        HistoryBuilder.P,
                        Event.FinalRead.FROM_LEADER,
                        HistoryBuilder.records(0, 0, 0)));

        assertThat(brokenOff.check().violated()).doesNotContain(CheckId.C10);
    }

    @Test
    void shouldKnowWhatHeldWhenAReadOfTheEndBegan() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .bound(1.5, 3, true, 0) // it began before the acknowledgement
                .bound(2.5, 3, true, 1)
                .finalLog(0, 0, 1, 0, 0, 0);
        assertThat(historyBuilder.check().violated()).isEmpty();

        historyBuilder.bound(2.5, 3, true, 0);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C10);
    }

    @Test
    void shouldCheckRetentionByTheTimeASendBegan() {
        var historyBuilder = new HistoryBuilder()
                .topic(Map.of("retention.ms", "10000"))
                .ok(1, 2, 0, 0, 0)
                .bound(11.9, 12, false, 1)
                .finalLog(0, 1, 1);
        assertThat(historyBuilder.check().violated()).isEmpty();

        historyBuilder.bound(8, 9, false, 1);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C15);
    }

    @Test
    void shouldFindGapsOfReplicasAndMissingEnds() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .ok(3, 4, 0, 1, 1)
                .finalLog(0, 0, 2, 0, 0, 0, 1, 0, 1)
                .finalLog(2, 0, 3, 0, 0, 0, 1, 0, 1);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C6);
    }

    @Test
    void shouldSurviveAbsurdOffsets() {
        var historyBuilder = new HistoryBuilder().ok(1, 2, 0, 0, 1L << 61).finalLog(0, 0, 1, 0, 0, 0);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C1);
    }

    @Test
    void shouldRenderAsTextAndJson() {
        CheckReport report =
                new HistoryBuilder().ok(1, 2, 0, 0, 0).finalLog(0, 0, 0).check();

        assertThat(report.toText()).contains("C1   INVALID", "verdict: INVALID");
        assertThat(report.toJson()).contains("\"verdict\": \"INVALID\"", "\"sends acknowledged\": 1");
    }
}
