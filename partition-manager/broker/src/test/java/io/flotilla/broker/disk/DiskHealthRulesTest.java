package io.flotilla.broker.disk;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.disk.DiskHealth.State;
import io.flotilla.raftlog.io.DiskOperations.Pending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DiskHealthRulesTest {
    private static final DiskTimes FAST = new DiskTimes(ofMillis(1), ofMillis(1));
    private static final DiskTimes STALLING = FAST.after(Duration.ofSeconds(3));

    private List<DiskTimes> peers = List.of(FAST, FAST);
    private final DiskHealthRules rules = new DiskHealthRules(Duration.ofSeconds(5), () -> peers);
    private ProbeWindow probes = ProbeWindow.EMPTY;
    private long nowMillis;

    private DiskHealth pendingFor(long millis) {
        nowMillis += 1_000;
        return rules.next(nowMillis, new Pending("a sync of wal", millis), probes);
    }

    private DiskHealth probe(long millis) {
        probes = probes.with(ofMillis(millis));
        return pendingFor(0);
    }

    private State afterProbesOf(long millis) {
        for (int n = 1; n < ProbeWindow.SIZE; n++) {
            probe(millis);
        }
        return probe(millis).state();
    }

    private int secondsToRecover() {
        int seconds = 1;
        while (probe(1).state() != State.HEALTHY) {
            seconds++;
        }
        return seconds;
    }

    @Test
    void shouldIsolateFromTheTimeoutUntilAProbeIsFastAgain() {
        assertThat(pendingFor(4_999).state()).isEqualTo(State.HEALTHY);
        assertThat(pendingFor(5_000))
                .isEqualTo(new DiskHealth(
                        State.STALLED, true, Duration.ofSeconds(5), "a sync of wal has not returned for 5 s"));

        assertThat(probe(6_000).isolated()).isTrue();
        assertThat(probe(1).isolated()).isFalse();
    }

    @Test
    void shouldEndTheIsolationOfAVerySlowDiskWhenASuccessorFails() {
        pendingFor(5_000);
        peers = List.of(FAST);

        assertThat(pendingFor(6_000).isolated()).isTrue();
        assertThat(probe(3_000).isolated()).isFalse();
    }

    static List<List<DiskTimes>> peersThatCannotTakeOver() {
        return List.of(List.of(), List.of(FAST), List.of(FAST, STALLING), List.of(STALLING, STALLING));
    }

    @ParameterizedTest
    @MethodSource("peersThatCannotTakeOver")
    void shouldOnlyReportAStallIfNoOtherBrokersCanTakeOver(List<DiskTimes> others) {
        peers = others;
        assertThat(pendingFor(60_000)).returns(State.STALLED, DiskHealth::state).returns(false, DiskHealth::isolated);

        peers = List.of(FAST, FAST);
        assertThat(probe(60_000).isolated()).isFalse();
        assertThat(probe(1)).isEqualTo(DiskHealth.HEALTHY);
    }

    @Test
    void shouldTrustBrokersThatDoNotMeasureToTakeOverButNotToBeFaster() {
        peers = List.of(DiskTimes.UNMEASURED, DiskTimes.UNMEASURED);

        assertThat(afterProbesOf(500)).isEqualTo(State.HEALTHY);
        assertThat(pendingFor(5_000).isolated()).isTrue();
    }

    @Test
    void shouldDoubleTheRecoveryDelayUpToItsLimitAndResetItLater() {
        List<Integer> delays = new ArrayList<>();
        for (int stall = 0; stall < 100; stall++) {
            pendingFor(5_000);
            delays.add(secondsToRecover());
        }
        assertThat(delays).startsWith(10, 20, 40, 80, 160, 320, 640, 640).endsWith(640);

        nowMillis += 640_000;
        pendingFor(5_000);
        assertThat(secondsToRecover()).isEqualTo(10);
    }

    @Test
    void shouldStaySlowUntilTheDiskIsWellWithinTheLimits() {
        assertThat(afterProbesOf(19)).isEqualTo(State.HEALTHY);
        assertThat(afterProbesOf(100)).isEqualTo(State.SLOW);

        peers = List.of(FAST);
        assertThat(afterProbesOf(19)).isEqualTo(State.SLOW);
        assertThat(afterProbesOf(1)).isEqualTo(State.RECOVERING);
    }

    @Test
    void shouldNeedOnlyThreeProbesIfEachTakesSeconds() {
        probe(3_000);
        assertThat(probe(3_000).state()).isEqualTo(State.HEALTHY);

        assertThat(probe(3_000).reason()).startsWith("a sync takes 3000 ms");
    }

    @Test
    void shouldIgnoreLongProbesThatTheOtherDisksHaveOneProbeLaterOrEarlier() {
        afterProbesOf(1);
        probe(3_000);
        probe(3_000);
        DiskTimes behind = DiskHealthRules.timesOf(Duration.ZERO, probes);
        peers = List.of(behind, behind);
        assertThat(probe(3_000)).isEqualTo(DiskHealth.HEALTHY);

        DiskTimes recovered = DiskHealthRules.timesOf(Duration.ZERO, probes.with(ofMillis(1)));
        peers = List.of(recovered, recovered);
        assertThat(pendingFor(0)).isEqualTo(DiskHealth.HEALTHY);
    }

    @Test
    void shouldIgnoreDelaysThatAThirdOfTheProbesDoNotHave() {
        for (int n = 0; n < 10 * ProbeWindow.SIZE; n++) {
            assertThat(probe(n % 3 == 0 ? 1 : 10_000)).isEqualTo(DiskHealth.HEALTHY);
        }
    }

    @Test
    void shouldIgnoreDisksThatSlowDownAndRecoverTogether() {
        for (int n = 0; n < 100; n++) {
            DiskTimes oneProbeEarlier = DiskHealthRules.timesOf(Duration.ZERO, probes);
            peers = List.of(oneProbeEarlier, oneProbeEarlier);

            assertThat(probe(n / 20 % 2 == 0 ? 1 : 300)).isEqualTo(DiskHealth.HEALTHY);
        }
    }
}
