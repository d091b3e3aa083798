package io.flotilla.chaos.check;

import static io.flotilla.chaos.check.HistoryBuilder.P;
import static io.flotilla.chaos.check.HistoryBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckResult.Status;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** C14. Producer 0 sends one record a second, and a record's sequence number is its offset. */
final class CompactionCheckTest {
    private static final int LEADER = Event.FinalRead.FROM_LEADER;

    private final HistoryBuilder history = new HistoryBuilder().topic(Map.of("cleanup.policy", "compact"));
    private int sent;

    @Test
    void shouldAcceptALogWithOnlyTheNewestValues() {
        put(1);
        put(2);
        put(1);
        delete(2);
        history.position(10, 20, 0).poll(11, 20, kept(0, 1, 2, 3));
        history.position(12, 21, 0).poll(13, 21, kept(2, 3));
        history.finalLog(LEADER, 0, 4, kept(2));

        CheckReport report = history.check();

        assertThat(report.violated()).isEmpty();
        assertThat(report.of(CheckId.C14).status()).isEqualTo(Status.VALID);
        assertThat(report.of(CheckId.C14).note()).isEqualTo("checked 2; a record was compacted away (3 times)");
    }

    @Test
    void shouldSkipTheCheckIfNothingWasCompacted() {
        put(1);
        put(1);
        history.finalLog(LEADER, 0, 2, kept(0, 1));

        assertThat(history.check().of(CheckId.C14).status()).isEqualTo(Status.SKIPPED);
    }

    @Test
    void shouldNotDecideWithoutAFinalRead() {
        put(1);
        put(1);
        history.position(10, 20, 0).poll(11, 20, kept(1));

        CheckReport report = history.check();

        assertThat(report.violated()).isEmpty();
        assertThat(report.of(CheckId.C14).status()).isEqualTo(Status.UNKNOWN);
    }

    @Test
    void shouldFindThatTheNewestValueIsMissing() {
        put(1);
        put(1);
        put(2);
        history.finalLog(LEADER, 0, 3, kept(0, 2));

        assertViolation("the final log lacks 0/1 at offset 1, the newest value of key 1");
    }

    @Test
    void shouldFindAValueThatOnlyOneReplicaLacks() {
        put(1);
        put(2);
        history.finalLog(LEADER, 0, 2, kept(0, 1)).finalLog(1, 0, 2, kept(0, 1)).finalLog(2, 0, 2, kept(1));

        assertViolation("the replica of node 2 lacks 0/0 at offset 0");
    }

    @Test
    void shouldFindAValueThatOutlivesItsTombstone() {
        put(1);
        delete(1);
        history.finalLog(LEADER, 0, 2, kept(0));

        assertViolation("has 0/0 at offset 0 as the value of key 1, which the tombstone 0/1 at offset 1 has deleted");
    }

    @Test
    void shouldFindAValueThatOutlivesItsTombstoneOnAReplica() {
        put(1);
        delete(1);
        history.finalLog(LEADER, 0, 2).finalLog(3, 0, 2, kept(0));

        assertViolation("the replica of node 3 has 0/0 at offset 0 as the value of key 1");
    }

    @Test
    void shouldAcceptAClientReadThatRacedWithCompaction() {
        put(1);
        delete(1);
        history.finalLog(LEADER, 0, 2, kept(0)).finalLog(1, 0, 2);

        assertThat(history.check().violated()).isEmpty();
    }

    @Test
    void shouldFindRecordsOutOfOrder() {
        put(1);
        put(2);
        history.finalLog(LEADER, 0, 2, kept(1, 0));

        assertViolation("offset 0 follows 1");
    }

    @Test
    void shouldFindARecordThatChangedItsOffset() {
        send(1, false, Outcome.INFO);
        put(1);
        history.finalLog(LEADER, 0, 2, 0, 0, 1);

        assertViolation("0/1 is at offset 1, and was also at a lower one");
    }

    @Test
    void shouldFindAConsumerThatSkipsTheNewestValue() {
        put(1);
        put(2);
        put(1);
        history.position(10, 20, 0).poll(11, 20, kept(2));
        history.finalLog(LEADER, 0, 3, kept(1, 2));

        assertViolation("a consumer skipped from offset 0 to 2, past 0/1 at offset 1");
    }

    @Test
    void shouldAcceptAKeyThatATombstoneWithUnknownOutcomeMayHaveDeleted() {
        put(1);
        send(1, true, Outcome.INFO);
        put(2);
        history.finalLog(LEADER, 0, 3, kept(2));

        assertThat(history.check().violated()).isEmpty();
    }

    @Test
    void shouldNotBlameATombstoneThatNoOffsetIsLeftFor() {
        put(1);
        send(1, true, Outcome.INFO);
        history.finalLog(LEADER, 0, 1);

        assertViolation("lacks 0/0 at offset 0");
    }

    @Test
    void shouldNotBlameATombstoneThatFailedOrHasAnotherKey() {
        put(1);
        send(1, true, Outcome.FAIL);
        send(2, true, Outcome.INFO);
        history.finalLog(LEADER, 0, 2);

        assertViolation("lacks 0/0 at offset 0");
    }

    @Test
    void shouldAcceptAValueSupersededByASendWithUnknownOutcome() {
        put(1);
        send(1, false, Outcome.INFO);
        history.finalLog(LEADER, 0, 2, kept(1));

        assertThat(history.check().violated()).isEmpty();
    }

    @Test
    void shouldAcceptReplicasThatStoppedAtDifferentCompactions() {
        put(1);
        put(1);
        history.finalLog(LEADER, 0, 2, kept(1)).finalLog(1, 0, 2, kept(1));
        history.add(new Event.FinalRead(at(1_001), P, 2, HistoryBuilder.records(kept(0, 1))));
        history.add(new Event.FinalBounds(at(1_002), P, 2, 0, 2, "another digest"));

        assertThat(history.check().violated()).isEmpty();
    }

    @Test
    void shouldStillFindAWriteThatIsLostBeyondTheEndOfTheLog() {
        put(1);
        put(2);
        history.finalLog(LEADER, 0, 1, kept(0));

        assertThat(history.check().violated()).containsExactly(CheckId.C1);
    }

    private void put(int key) {
        send(key, false, Outcome.OK);
    }

    private void delete(int key) {
        send(key, true, Outcome.OK);
    }

    private void send(int key, boolean tombstone, Outcome outcome) {
        history.add(new Event.KeyChosen(at(sent), P, 0, sent, key, tombstone));
        history.send(sent, sent + 0.5, 0, sent, outcome, outcome == Outcome.OK ? sent : -1);
        sent++;
    }

    /** Returns the offset, the producer and the sequence number of the records at these offsets. */
    private static long[] kept(long... offsets) {
        long[] fields = new long[3 * offsets.length];
        for (int i = 0; i < offsets.length; i++) {
            fields[3 * i] = offsets[i];
            fields[3 * i + 2] = offsets[i];
        }
        return fields;
    }

    private void assertViolation(String text) {
        CheckReport report = history.check();
        assertThat(report.violated()).as(report.toText()).containsExactly(CheckId.C14);
        assertThat(report.of(CheckId.C14).examples()).anyMatch(example -> example.contains(text));
    }
}
