package io.flotilla.chaos.run;

import io.flotilla.chaos.check.availability.Outage;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.plan.Episode;
import io.flotilla.chaos.plan.HeldPlan;
import io.flotilla.chaos.plan.Plan;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.port.grpc.GrpcClientFactory;
import io.flotilla.chaos.port.kafka.KafkaClientFactory;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.probe.ProbeWorkload;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Follows a {@link HeldPlan} while probes measure the availability. Each fault hits a healthy cluster. It is held for its
 * planned length, and then until every waiting probe has been served or one has exceeded {@link Outage#LIMIT}, so that
 * healing hides no outage. The health commands run whenever a probe has exceeded that limit, and the doctor before each fault ends.
 */
final class HeldPlanRunner {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** How long {@code cluster show} waits during an outage. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);

    private static final int DIAGNOSES_MAX = 3;
    private static final Duration DIAGNOSIS_PAUSE = Duration.ofSeconds(1);

    private final ScenarioContext context;
    private final EpisodeRunner runner;
    private final Recorder recorder;
    private final HealthCommands health;
    private final ProbeWorkload probes = new ProbeWorkload();

    HeldPlanRunner(ScenarioContext context, EpisodeRunner runner) {
        this.context = context;
        this.runner = runner;
        this.recorder = context.workloadContext().recorder();
        this.health = new HealthCommands(recorder, context.backend().bootstrap());
    }

    void run(Plan plan) {
        try (probes) {
            startProbes(plan.seed());
            Iterator<Episode> episodes = plan.episodes().iterator();
            while (awaitHealthy() && episodes.hasNext()) {
                hold(episodes.next());
            }
        }
    }

    private void startProbes(long seed) {
        WorkloadContext clients = context.workloadContext();
        Topics.createUnchecked(clients, ProbeWorkload.TOPIC);
        Topics.createUnchecked(clients, ProbeWorkload.EMPTY_TOPIC);
        probes.start(
                ClientKind.FLOTILLA,
                clients.through(new GrpcClientFactory(), context.backend().bootstrap()));
        probes.start(
                ClientKind.KAFKA,
                clients.through(
                        KafkaClientFactory.ofSeed(seed), context.backend().bootstrapServers()));
    }

    private void hold(Episode episode) {
        Duration length = Duration.ofMillis(episode.lengthMillis());
        try {
            runner.hold(episode, nodes -> {
                // A fault without a length is already being undone: its brokers are starting.
                if (!length.isZero()) {
                    watch(length, 0);
                    diagnose();
                }
            });
        } catch (FaultException notInjected) {
            context.remark("episode " + episode.number() + ": " + notInjected.getMessage());
        }
    }

    /** Runs the doctor for C26. Some faults come and go, so it gets a few attempts. */
    private void diagnose() {
        for (int attempt = 1; !health.doctor() && attempt < DIAGNOSES_MAX; attempt++) {
            context.runFor(DIAGNOSIS_PAUSE);
        }
    }

    /** Returns whether the cluster has become healthy. The doctor runs too, since C25 needs to see it succeed. */
    private boolean awaitHealthy() {
        long healedNanos = recorder.nanos();
        watch(Duration.ZERO, healedNanos);
        Optional<String> problem = health.awaitHealthy(HeldPlan.RECOVERY_TIMEOUT);
        problem.ifPresent(
                output -> context.remark("the plan was stopped, since the cluster did not recover: " + output));
        health.doctor();
        // The next fault must not prolong a wait that began during the recovery.
        watch(Duration.ZERO, healedNanos);
        List<String> waiting = probes.waitingSince(recorder.nanos() - Outage.LIMIT.toNanos());
        if (!waiting.isEmpty()) {
            context.remark("the plan was stopped, since these probes are not served without a fault: " + waiting);
        }
        return problem.isEmpty() && waiting.isEmpty();
    }

    /**
     * Waits for some time, and then for the probes that are waiting.
     *
     * @param fromNanos the earliest time of the run from which a probe's wait counts
     */
    private void watch(Duration length, long fromNanos) {
        long endNanos = recorder.nanos() + length.toNanos();
        while (recorder.nanos() < endNanos || !probes.waitingSince(endNanos).isEmpty()) {
            long overdueNanos = recorder.nanos() - Outage.LIMIT.toNanos();
            if (overdueNanos > fromNanos && !probes.waitingSince(overdueNanos).isEmpty()) {
                health.awaitHealthy(REPORT_TIMEOUT);
                health.doctor();
                if (recorder.nanos() >= endNanos) {
                    return;
                }
                context.runFor(REPORT_TIMEOUT);
            }
            context.runFor(POLL_INTERVAL);
        }
    }
}
