package io.flotilla.chaos.check;

import static io.flotilla.chaos.check.HistoryBuilder.P;
import static io.flotilla.chaos.check.HistoryBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.Records;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In each history the first incarnation has the offsets 0 and 1, its deletion begins at 5 s, and the second one is
 * created at 6 s. Records are written as offset, producer, sequence.
 */
final class RecreationCheckTest {
    private static final int IDEMPOTENT = 1;
    private static final int PLAIN = 20;
    private static final int CONSUMER = 30;

    private final HistoryBuilder history = new HistoryBuilder()
            .add(new Event.ProducerOpened(0, PLAIN, PLAIN, false))
            .add(new Event.TopicCreated(at(1), P.topic(), "first"))
            .ok(2, 2.1, IDEMPOTENT, 0, 0)
            .ok(2.2, 2.3, PLAIN, 0, 1)
            .poll(3, CONSUMER, 0, IDEMPOTENT, 0)
            .add(scan(4, 2, 0, IDEMPOTENT, 0, 1, PLAIN, 0));

    @Test
    void shouldAcceptOffsetsThatStartOver() {
        recreateAndUse();

        CheckReport report = endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 5);

        assertThat(report.violated()).as(report.toText()).isEmpty();
        assertThat(report.of(CheckId.C1).note()).contains("incarnations of a recreated topic (2 times)");
    }

    @Test
    void shouldReportAnAcknowledgedRecordBeyondTheEnd() {
        recreateAndUse();
        history.ok(9, 9.1, PLAIN, 6, 2);

        assertThat(endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 5).violated()).containsOnly(CheckId.C1);
    }

    @Test
    void shouldReportAnAcknowledgedRecordThatWasReplaced() {
        recreateAndUse();
        history.send(9, 9.1, PLAIN, 6, Outcome.INFO, -1);

        assertThat(endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 6).violated()).containsOnly(CheckId.C1);
    }

    @Test
    void shouldAcceptARecordThatWasAcknowledgedDuringTheScan() {
        recreateAndUse();
        history.ok(9.9, 10.2, PLAIN, 6, 2);

        assertThat(endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 5).violated()).isEmpty();
    }

    @Test
    void shouldAcceptAnAcknowledgmentByTheDeletedTopicBeforeTheProducerReachesTheNewOne() {
        history.ok(6.1, 6.2, PLAIN, 1, 2);
        recreateAndUse();

        assertThat(endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 5).violated()).isEmpty();
    }

    @Test
    void shouldReportTheLossOfAFirstRecordThatTheDeletedTopicCannotHaveAcknowledged() {
        history.ok(6.1, 6.2, PLAIN, 1, 0);
        recreateAndUse();

        assertThat(endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 5).violated()).containsOnly(CheckId.C1);
    }

    @Test
    void shouldReportARecordOfTheDeletedTopic() {
        recreateAndUse();

        assertThat(endWith(3, 0, IDEMPOTENT, 5, 1, PLAIN, 5, 2, PLAIN, 0).violated())
                .containsOnly(CheckId.C2);
    }

    @Test
    void shouldAcceptSendsThatOverlapTheRecreationInEitherTopic() {
        history.ok(4.9, 9, IDEMPOTENT, 1, 2).ok(5.5, 5.6, PLAIN, 2, 0).send(4, 4.5, PLAIN, 1, Outcome.INFO, -1);
        recreateAndUse();

        assertThat(endWith(4, 0, IDEMPOTENT, 5, 1, PLAIN, 5, 2, IDEMPOTENT, 1, 3, PLAIN, 1)
                        .violated())
                .isEmpty();
    }

    @Test
    void shouldReportARecordWhoseSendFailed() {
        recreateAndUse();
        history.send(9, 9.1, PLAIN, 6, Outcome.FAIL, -1);

        assertThat(endWith(3, 0, IDEMPOTENT, 5, 1, PLAIN, 5, 2, PLAIN, 6).violated())
                .containsOnly(CheckId.C3);
    }

    @Test
    void shouldReportADuplicateOfTheIdempotentProducer() {
        recreateAndUse();

        assertThat(endWith(3, 0, IDEMPOTENT, 5, 1, PLAIN, 5, 2, IDEMPOTENT, 5).violated())
                .containsOnly(CheckId.C4);
    }

    @Test
    void shouldAcceptADuplicateWithoutIdempotence() {
        recreateAndUse();

        assertThat(endWith(3, 0, IDEMPOTENT, 5, 1, PLAIN, 5, 2, PLAIN, 5).violated())
                .isEmpty();
    }

    @Test
    void shouldReportAGap() {
        recreateAndUse();

        assertThat(endWith(4, 0, IDEMPOTENT, 5, 1, PLAIN, 5, 3, PLAIN, 5).violated())
                .containsOnly(CheckId.C6);
    }

    @Test
    void shouldReportAPolledRecordThatIsNotAtItsOffset() {
        recreateAndUse();
        history.poll(9, CONSUMER, 0, PLAIN, 5);

        assertThat(endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 5).violated()).containsOnly(CheckId.C11);
    }

    @Test
    void shouldReportACorruptPolledRecord() {
        recreateAndUse();
        history.poll(9, CONSUMER, 1, Records.FOREIGN, -1);

        assertThat(endWith(2, 0, IDEMPOTENT, 5, 1, PLAIN, 5).violated()).containsOnly(CheckId.C2);
    }

    @ParameterizedTest
    @ValueSource(ints = {IDEMPOTENT, PLAIN})
    void shouldReportAProducerThatDoesNotContinue(int other) {
        recreate();
        history.ok(7, 7.1, other, 5, 0).poll(8, CONSUMER, 0, other, 5);

        assertOnlyLivenessFails(other == PLAIN ? "the idempotent producer" : "the producer without idempotence");
    }

    @Test
    void shouldReportAConsumerThatReturnsOnlyOldRecords() {
        recreate();
        history.ok(7, 7.1, IDEMPOTENT, 5, 0).ok(7.2, 7.3, PLAIN, 5, 1).poll(8, CONSUMER, 1, PLAIN, 0);

        assertOnlyLivenessFails("the consumer");
    }

    @Test
    void shouldReportATopicThatCannotBeRead() {
        recreateAndUse();

        assertOnlyLivenessFails("could not be read");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportASlowRecoveryUnlessAFaultExplainsIt(boolean fault) {
        recreate();
        history.ok(7, 7.1, IDEMPOTENT, 5, 0).ok(7.2, 7.3, PLAIN, 5, 1).poll(100, CONSUMER, 0, IDEMPOTENT, 5);
        history.add(scan(101, 2, 0, IDEMPOTENT, 5, 1, PLAIN, 5))
                .phase(200, "healed")
                .phase(220, "final");
        if (fault) {
            history.fault(10, 1, "N4", "armed").fault(11, 1, "N4", "verified").fault(90, 1, "N4", "disarmed");
        }

        assertThat(history.check().violated().contains(CheckId.C18)).isEqualTo(!fault);
    }

    @Test
    void shouldReportATopicThatIsNeverCreatedAgain() {
        history.add(new Event.TopicDeleting(at(5), P.topic()))
                .phase(10, "healed")
                .phase(45, "final");

        assertThat(history.check().violated()).containsOnly(CheckId.C18, CheckId.C22);
    }

    private void recreate() {
        history.add(new Event.TopicDeleting(at(5), P.topic())).add(new Event.TopicCreated(at(6), P.topic(), "second"));
    }

    private void recreateAndUse() {
        recreate();
        history.ok(7, 7.1, IDEMPOTENT, 5, 0).ok(7.2, 7.3, PLAIN, 5, 1).poll(8, CONSUMER, 0, IDEMPOTENT, 5);
    }

    private CheckReport endWith(long logEnd, long... records) {
        return history.add(scan(10, logEnd, records))
                .phase(11, "healed")
                .phase(50, "final")
                .check();
    }

    private void assertOnlyLivenessFails(String text) {
        CheckReport report = history.phase(10, "healed").phase(45, "final").check();

        assertThat(report.violated()).containsOnly(CheckId.C18);
        assertThat(report.of(CheckId.C18).examples()).singleElement().asString().contains(text);
    }

    /** A scan that takes half a second. */
    private static Event scan(double start, long logEnd, long... records) {
        return new Event.Scanned(at(start + 0.5), at(start), P, logEnd, HistoryBuilder.records(records));
    }
}
