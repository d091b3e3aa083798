package io.flotilla.chaos.check;

import static io.flotilla.chaos.check.HistoryBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.cluster.ProcessCheck;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckResult.Status;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AvailabilityChecksTest {
    private final HistoryBuilder history = new HistoryBuilder();

    @ParameterizedTest
    @CsvSource({
        "FROZEN_DISK,     1, 100, 129, VALID",
        "FROZEN_DISK,     1, 100, 131, INVALID",
        "FROZEN_DISK,     1, 160, 191, INVALID",
        "FROZEN_DISK,     1, 180, 211, INVALID",
        "FROZEN_DISK,     2, 100, 229, VALID",
        "FROZEN_DISK,     2, 100, 231, INVALID",
        "FROZEN_DISK,     2,  69, 150, INVALID",
        "ROLLING_RESTART, 3, 100, 131, INVALID"
    })
    void shouldLimitOutagesUnlessSeveralBrokersAreBroken(
            FaultId fault, int brokers, int from, int to, Status expected) {
        holdFrom100To200(fault, brokers);
        probe(from, to, Outcome.OK);

        assertThat(statusAt(to + 1, CheckId.C24)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"OK, 110, VALID", "INFO, 129, VALID", "INFO, 131, INVALID", "FAIL, 131, INVALID"})
    void shouldFindAProbeThatIsNeverServedAgain(Outcome last, int end, Status expected) {
        probe(100, end, last);

        assertThat(statusAt(200, CheckId.C24)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"131, 135, 9, VALID", "131, 135, 0, INVALID", "129, 135, 0, SKIPPED", "195, 205, 0, SKIPPED"})
    void shouldRequireAProblemFromCommandsThatRunWithinALongOutage(int from, int to, int exitCode, Status expected) {
        doctor(90, 91, 0);
        holdFrom100To200(FaultId.METADATA_LOSS, 2);
        probe(100, 201, Outcome.OK);
        doctor(from, to, exitCode);

        assertThat(statusAt(210, CheckId.C25)).isEqualTo(expected);
    }

    @Test
    void shouldNotTrustACommandThatAlwaysReportsAProblem() {
        doctor(90, 91, 8);
        probe(100, 201, Outcome.OK);
        doctor(140, 141, 8);

        assertThat(statusAt(210, CheckId.C25)).isEqualTo(Status.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "STUCK_THREAD, 1, 120, VALID",
        "STUCK_THREAD, 2, 120, INVALID",
        "STUCK_THREAD, 1, 201, INVALID",
        "FULL_DISK, 1, 120, INVALID"
    })
    void shouldLetTheWatchdogStopOnlyABrokerWhoseJvmIsBroken(FaultId fault, int node, int time, Status expected) {
        holdFrom100To200(fault, 1);
        history.add(new Event.LogComplaint(at(time), node, ProcessCheck.WATCHDOG_EXIT));
        history.add(new Event.NodeExited(at(time), node, 10, true));

        assertThat(statusAt(210, CheckId.C21)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"sleep, 15000, VALID", "sleep, 14999, INVALID", "sleep, , INVALID", "exception, 15000, INVALID"})
    void shouldLetTheWatchdogStopABrokerOnlyForAFailpointThatSleepsPastItsTimeout(
            String action, String sleepMillis, Status expected) {
        TreeMap<String, String> parameters = new TreeMap<>(Map.of("action", action));
        if (sleepMillis != null) {
            parameters.put("sleep.ms", sleepMillis);
        }
        history.add(new Event.FaultStep(at(100), 1, "FAILPOINT", "armed", List.of(1), parameters, ""));
        history.add(new Event.LogComplaint(at(120), 1, ProcessCheck.WATCHDOG_EXIT));
        history.add(new Event.NodeExited(at(120), 1, 10, true));
        history.fault(200, 1, "FAILPOINT", "disarmed");

        assertThat(statusAt(210, CheckId.C21)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "FROZEN_DISK, 131, 'disk_stalled@1,follower_behind@2', VALID",
        "FROZEN_DISK, 131, follower_behind@1,                  INVALID",
        "FROZEN_DISK, 131, disk_stalled@2,                     INVALID",
        "FROZEN_DISK, 131, 'disk_stalled@1,disk_full@1',       INVALID",
        "FROZEN_DISK, 129, '',                                 SKIPPED",
        "LYING_DISK,  131, '',                                 VALID",
        "LYING_DISK,  131, broker_down@1,                      INVALID"
    })
    void shouldRequireTheRightCauseAndBrokerFromTheDoctor(FaultId fault, int time, String findings, Status expected) {
        holdFrom100To200(fault, 1);
        history.fault(101, 1, fault.name(), "verified");
        history.add(new Event.HealthChecked(at(time + 1), at(time), "doctor", findings.isEmpty() ? 0 : 8, findings));

        assertThat(statusAt(210, CheckId.C26)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"125, VALID", "115, INVALID"})
    void shouldRequireADiagnosisOfAMildFaultOnlyIfClientsWait(int waitingFrom, Status expected) {
        holdFrom100To200(FaultId.LOSSY_LINK, 1);
        history.fault(101, 1, "LOSSY_LINK", "verified");
        probe(waitingFrom, 135, Outcome.OK);
        doctor(131, 132, 0);

        assertThat(statusAt(210, CheckId.C26)).isEqualTo(expected);
    }

    private void holdFrom100To200(FaultId fault, int brokers) {
        List<Integer> nodes = List.of(1, 2, 3).subList(0, brokers);
        history.add(new Event.FaultStep(at(100), 1, fault.name(), "armed", nodes, new TreeMap<>(), ""));
        history.fault(200, 1, fault.name(), "disarmed");
    }

    private void probe(int from, int to, Outcome outcome) {
        history.add(new Event.Probed(at(to), at(from), "kafka commit", outcome, ""));
    }

    private void doctor(int from, int to, int exitCode) {
        history.add(new Event.HealthChecked(at(to), at(from), "doctor", exitCode, ""));
    }

    private Status statusAt(int end, CheckId check) {
        return history.phase(end, "healed").check().of(check).status();
    }
}
