package io.flotilla.chaos.check;

import static io.flotilla.chaos.history.Outcome.FAIL;
import static io.flotilla.chaos.history.Outcome.INFO;
import static io.flotilla.chaos.history.Outcome.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.cluster.ProcessCheck;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckResult.Status;
import io.flotilla.chaos.history.Event;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RunChecksTest {
    @Test
    void shouldNotHoldARestartedBrokerToWhatItKnewAsALeader() {
        var historyBuilder = group(10).add(new Event.LeaderSeen(HistoryBuilder.at(1), HistoryBuilder.P, 1, 2));
        Event low = new Event.MetricRead(
                HistoryBuilder.at(40),
                HistoryBuilder.at(39),
                2,
                "flotilla_partition_high_watermark",
                HistoryBuilder.P,
                0);

        assertThat(historyBuilder
                        .add(new Event.NodeExited(HistoryBuilder.at(20), 2, 137, true))
                        .add(low)
                        .check()
                        .violated())
                .isEmpty();

        assertThat(group(10)
                        .add(new Event.LeaderSeen(HistoryBuilder.at(1), HistoryBuilder.P, 1, 2))
                        .add(low)
                        .check()
                        .violated())
                .containsExactly(CheckId.C10);
    }

    @Test
    void shouldAllowARepeatedTermOnlyIfItsFirstElectionWasRolledBack() {
        assertThat(violatedWithATermRepeatedAfter("RESTORE_ALL")).doesNotContain(CheckId.C23);
        assertThat(violatedWithATermRepeatedAfter("RESTORE_ONE")).contains(CheckId.C23);
    }

    private static Iterable<CheckId> violatedWithATermRepeatedAfter(String fault) {
        return group(10)
                .fault(20, 1, fault, "armed")
                .add(new Event.LeaderSeen(HistoryBuilder.at(21), HistoryBuilder.P, 5, 1))
                .fault(22, 1, fault, "disarmed")
                .add(new Event.LeaderSeen(HistoryBuilder.at(23), HistoryBuilder.P, 5, 2))
                .check()
                .violated();
    }

    @Test
    void shouldExpectACorruptIndexOnlyWhereFilesHaveRottedBefore() {
        String corrupt = "org.rocksdb.RocksDBException: Corruption: IO error: No such file or directory";

        assertThat(violatedWithRotOfNodeOne(new Event.LogComplaint(HistoryBuilder.at(11), 1, corrupt)))
                .doesNotContain(CheckId.C21);
        assertThat(violatedWithRotOfNodeOne(new Event.LogComplaint(HistoryBuilder.at(9), 1, corrupt)))
                .contains(CheckId.C21);
        assertThat(violatedWithRotOfNodeOne(new Event.LogComplaint(HistoryBuilder.at(11), 2, corrupt)))
                .contains(CheckId.C21);
        assertThat(violatedWithRotOfNodeOne(
                        new Event.LogComplaint(HistoryBuilder.at(11), 1, "Exception in thread main")))
                .contains(CheckId.C21);
    }

    @Test
    void shouldExpectAHistoryConflictOnAnyBrokerOnlyAfterADiskHasLostData() {
        for (String conflict : ProcessCheck.HISTORY_CONFLICTS) {
            assertThat(violatedWithRotOfNodeOne(new Event.LogComplaint(HistoryBuilder.at(11), 2, conflict)))
                    .doesNotContain(CheckId.C21);
            assertThat(violatedWithRotOfNodeOne(new Event.LogComplaint(HistoryBuilder.at(5), 1, conflict)))
                    .contains(CheckId.C21);
        }
    }

    @Test
    void shouldExpectADamagedEntryOnlyWhereFilesWereDamagedBefore() {
        String damaged = "entry 7 of group 1 cannot be read: bad CRC. " + ProcessCheck.DAMAGED_ENTRY;

        assertThat(violatedWithRotOfNodeOne(new Event.LogComplaint(HistoryBuilder.at(11), 1, damaged)))
                .doesNotContain(CheckId.C21);
        assertThat(violatedWithRotOfNodeOne(new Event.LogComplaint(HistoryBuilder.at(11), 2, damaged)))
                .contains(CheckId.C21);
    }

    private static Set<CheckId> violatedWithRotOfNodeOne(Event.LogComplaint complaint) {
        return new HistoryBuilder()
                .add(new Event.FaultStep(HistoryBuilder.at(10), 1, "BIT_ROT", "arming", List.of(), new TreeMap<>(), ""))
                .fault(12, 1, "BIT_ROT", "armed")
                .fault(12, 1, "BIT_ROT", "verified")
                .fault(13, 1, "BIT_ROT", "disarmed")
                .add(complaint)
                .check()
                .violated();
    }

    @Test
    void shouldAcceptAZombieWhoseCommitIsRefused() {
        var historyBuilder = new HistoryBuilder()
                .assigned(1, 100, 1)
                .position(2, 100, 0)
                .assigned(3, 101, 2)
                .position(4, 101, 0)
                .commit(5, 6, 100, 1, 0, FAIL);
        assertThat(historyBuilder.check().violated()).isEmpty();

        historyBuilder.commit(7, 8, 100, 1, 0, OK);

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C12);
    }

    @Test
    void shouldAcceptACommitThatBeganBeforeTheNextOwner() {
        var historyBuilder = new HistoryBuilder()
                .assigned(1, 100, 1)
                .position(2, 100, 0)
                .commit(2.5, 6, 100, 1, 0, OK)
                .assigned(3, 101, 2);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldAcceptThatAMemberKeepsItsPartitionThroughARebalance() {
        var historyBuilder = group(10)
                .assigned(1, 100, 1)
                .position(2, 100, 0)
                .poll(3, 100, 0, 0, 0, 1, 0, 1)
                .assigned(4, 100, 2)
                .poll(5, 100, 2, 0, 2)
                .commit(6, 7, 100, 2, 3, OK);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldAcceptRedeliveryOfWhatWasNotCommitted() {
        var historyBuilder = group(10)
                .assigned(1, 100, 1)
                .position(2, 100, 0)
                .poll(3, 100, 0, 0, 0, 1, 0, 1)
                .commit(4, 5, 100, 1, 1, OK)
                .commit(6, 7, 100, 1, 2, INFO)
                .revoked(8, 100, 1)
                .assigned(9, 101, 2)
                .position(10, 101, 1)
                .poll(11, 101, 1, 0, 1)
                .commit(12, 13, 101, 2, 2, OK);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldReportAHoleAndARedeliveryBeforeTheCommit() {
        var historyBuilder = group(10)
                .assigned(1, 100, 1)
                .position(2, 100, 0)
                .poll(3, 100, 0, 0, 0)
                .commit(4, 5, 100, 1, 1, OK)
                .revoked(6, 100, 1)
                .assigned(7, 101, 2)
                .position(8, 101, 2)
                .poll(9, 101, 2, 0, 2)
                .commit(10, 11, 101, 2, 3, OK);

        assertThat(historyBuilder.check().of(CheckId.C12).examples())
                .singleElement()
                .asString()
                .contains("(c)");
    }

    @Test
    void shouldReadACommitThatMayHaveHappened() {
        var historyBuilder = new HistoryBuilder()
                .commit(1, 2, 100, 1, 0, OK)
                .commit(3, 4, 100, 1, 5, OK)
                .position(4.5, 100, 0)
                .commit(5, 6, 100, 1, 2, INFO)
                .add(new Event.CommittedRead(HistoryBuilder.at(8), HistoryBuilder.at(7), 50, "g", HistoryBuilder.P, 2))
                .add(new Event.CommittedRead(
                        HistoryBuilder.at(10), HistoryBuilder.at(9), 50, "g", HistoryBuilder.P, 5));
        assertThat(historyBuilder.check().violated()).isEmpty();

        historyBuilder.add(
                new Event.CommittedRead(HistoryBuilder.at(12), HistoryBuilder.at(11), 50, "g", HistoryBuilder.P, 0));

        assertThat(historyBuilder.check().violated()).containsExactly(CheckId.C10);
    }

    @Test
    void shouldFindAnOrderOfConcurrentCalls() {
        var historyBuilder = new HistoryBuilder()
                .admin(1, 5, "create", "a", OK, "")
                .admin(2, 3, "describe", "", OK, "a")
                .admin(4, 9, "delete", "", INFO, "")
                .admin(6, 7, "describe", "", OK, "a")
                .admin(10, 11, "describe", "", OK, "")
                .admin(12, 13, "create", "b", OK, "");

        assertThat(historyBuilder.check().of(CheckId.C17).status()).isEqualTo(Status.VALID);
    }

    /** Its second attempt may have found that another's call, or its first one, was quicker. */
    @Test
    void shouldLetADeletionSucceedThatFindsNothing() {
        var historyBuilder = new HistoryBuilder()
                .admin(1, 2, "delete", "", OK, "")
                .admin(3, 4, "create", "a", OK, "")
                .admin(5, 6, "delete", "", OK, "")
                .admin(7, 8, "describe", "", OK, "a");

        assertThat(historyBuilder.check().of(CheckId.C17).status()).isEqualTo(Status.INVALID);
        assertThat(new HistoryBuilder()
                        .admin(1, 2, "delete", "", OK, "")
                        .admin(3, 4, "create", "a", OK, "")
                        .admin(5, 6, "describe", "", OK, "a")
                        .check()
                        .of(CheckId.C17)
                        .status())
                .isEqualTo(Status.VALID);
    }

    /**
     * Any of hundreds of calls without a response may explain what comes later; looked at in every order they are too
     * many.
     */
    @Test
    void shouldNotLoseItselfAmongCallsWithoutAnAnswer() {
        var historyBuilder = new HistoryBuilder().admin(1, 2, "create", "a", OK, "");
        for (int i = 0; i < 200; i++) {
            historyBuilder
                    .admin(3 + i * 10, 4 + i * 10, "delete", "", INFO, "")
                    .admin(5 + i * 10, 6 + i * 10, "create", "lost-" + i, INFO, "")
                    .admin(7 + i * 10, 8 + i * 10, "alter", "lost too-" + i, INFO, "")
                    .admin(9 + i * 10, 12 + i * 10, "alter", "b" + i, OK, "")
                    .admin(10 + i * 10, 11 + i * 10, "describe", "", OK, i % 2 == 0 ? "b" + i : "");
        }
        assertThat(historyBuilder.check().of(CheckId.C17).status()).isEqualTo(Status.VALID);

        historyBuilder.admin(5_000, 5_001, "describe", "", OK, "never written");

        assertThat(historyBuilder.check().of(CheckId.C17).status()).isEqualTo(Status.INVALID);
    }

    @Test
    void shouldFindThatThereIsNone() {
        var historyBuilder = new HistoryBuilder()
                .admin(1, 2, "create", "a", OK, "")
                .admin(3, 8, "alter", "b", OK, "")
                .admin(4, 5, "describe", "", OK, "b")
                .admin(6, 7, "describe", "", OK, "a");

        assertThat(historyBuilder.check().of(CheckId.C17).status()).isEqualTo(Status.INVALID);
    }

    @Test
    void shouldAcceptSilenceDuringAndSoonAfterAFault() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .fault(30, 1, "N4", "armed")
                .fault(31, 1, "N4", "verified")
                .ok(32, 62, 0, 1, 1)
                .fault(60, 1, "N4", "disarmed")
                .phase(100, "final")
                .finalLog(0, 0, 2, 0, 0, 0, 1, 0, 1);
        assertThat(historyBuilder.check().violated()).isEmpty();

        historyBuilder.ok(82, 89, 0, 2, 2).finalLog(0, 0, 3, 2, 0, 2);

        assertThat(historyBuilder.check().violated()).contains(CheckId.C18);
    }

    @Test
    void shouldAcceptThatNobodySends() {
        var historyBuilder = new HistoryBuilder()
                .ok(1, 2, 0, 0, 0)
                .ok(90, 91, 0, 1, 1)
                .phase(100, "final")
                .finalLog(0, 0, 2, 0, 0, 0, 1, 0, 1);

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    @Test
    void shouldNotPassAHistoryThatIsCutOff() {
        var historyBuilder = new HistoryBuilder().ok(1, 2, 0, 0, 0).finalLog(0, 0, 1, 0, 0, 0);

        assertThat(historyBuilder.check().verdict()).isEqualTo(Status.UNKNOWN);
    }

    @Test
    void shouldAcceptOneLeaderSeenByMany() {
        var historyBuilder = new HistoryBuilder()
                .add(new Event.LeaderSeen(1, HistoryBuilder.P, 1, 1))
                .add(new Event.LeaderSeen(2, HistoryBuilder.P, 1, 1))
                .add(new Event.LeaderSeen(3, HistoryBuilder.P, 2, 2));

        assertThat(historyBuilder.check().violated()).isEmpty();
    }

    /** A log of so many records of producer 0. */
    private static HistoryBuilder group(int records) {
        var historyBuilder = new HistoryBuilder();
        var log = new long[3 * records];
        for (int i = 0; i < records; i++) {
            historyBuilder.ok(0.01 * i, 0.01 * i + 0.005, 0, i, i);
            log[3 * i] = i;
            log[3 * i + 2] = i;
        }
        return historyBuilder.finalLog(0, 0, records, log);
    }
}
