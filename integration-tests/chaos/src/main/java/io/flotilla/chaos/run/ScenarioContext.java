package io.flotilla.chaos.run;

import io.flotilla.chaos.backend.Backend;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.plan.Episode;
import io.flotilla.chaos.plan.HeldPlan;
import io.flotilla.chaos.plan.Plan;
import io.flotilla.chaos.plan.PlannedFault;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.WorkloadContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Lets a scenario inject faults into the cluster of a run, and records every fault in the history.
 *
 * <p>Threading: confined to the thread that injects faults.
 */
public final class ScenarioContext {
    private static final String ACKNOWLEDGED = "send ok";

    private final WorkloadContext workloadContext;
    private final Backend backend;
    private final EpisodeRunner runner;
    private final RecoveryGate recoveryGate;
    private final ResourceObserver resources;
    private final Consumer<Topic> using;
    private final List<String> remarks;
    private int episodes;

    ScenarioContext(
            WorkloadContext context,
            Backend backend,
            EpisodeRunner runner,
            RecoveryGate recoveryGate,
            ResourceObserver resources,
            Consumer<Topic> using,
            List<String> remarks) {
        this.workloadContext = context;
        this.backend = backend;
        this.runner = runner;
        this.recoveryGate = recoveryGate;
        this.resources = resources;
        this.using = using;
        this.remarks = remarks;
    }

    /** Returns what the clients of the run share, the history's recorder among it. */
    public WorkloadContext workloadContext() {
        return workloadContext;
    }

    public Backend backend() {
        return backend;
    }

    /** Creates another topic under test, which is included in the final reads. The scenario starts its clients. */
    public void addTopic(Topic topic) {
        using.accept(topic);
    }

    /** Runs the episodes of a plan, each at its time, or those of a {@link HeldPlan} one after the other. */
    public void runPlan(Plan plan) {
        if (HeldPlan.isHeld(plan)) {
            new HeldPlanRunner(this, runner).run(plan);
            return;
        }
        long startNanos = System.nanoTime();
        for (Episode episode : plan.episodes()) {
            awaitNanos(startNanos + Duration.ofMillis(episode.startMillis()).toNanos());
            if (plan.mayBeginAt((System.nanoTime() - startNanos) / 1_000_000)) {
                run(episode);
            } else {
                runner.countOmitted(episode);
            }
        }
        awaitNanos(startNanos + Duration.ofMillis(plan.minMillis()).toNanos());
    }

    /** Injects faults now, as one episode, and returns when they are over. */
    public void inject(PlannedFault... faults) {
        run(new Episode(episodes + 1, 0, 0, List.of(faults), 0));
    }

    /**
     * Keeps a fault armed while {@code meanwhile} runs with the affected brokers; the planned length is ignored.
     * Returns when the fault is over.
     *
     * @throws io.flotilla.chaos.fault.FaultException if the fault is not supported, or finds no target
     */
    public void hold(PlannedFault fault, Consumer<List<Integer>> meanwhile) {
        Episode episode = new Episode(++episodes, 0, 0, List.of(fault), 0);
        resources.quiet(false);
        runner.hold(episode, meanwhile);
        recoveryGate.episodeEnded(episode);
        resources.quiet(true);
    }

    private void run(Episode episode) {
        episodes = episode.number();
        if (!recoveryGate.allows(episode)) {
            remark("episode " + episode.number()
                    + " was skipped: copies that an earlier one had destroyed were not recreated in time");
            return;
        }
        resources.quiet(false);
        runner.run(episode);
        recoveryGate.episodeEnded(episode);
        resources.quiet(true);
        runFor(Duration.ofMillis(episode.quietMillis()));
    }

    /** Disrupts a cluster in a way that no standard fault does, and heals it again. */
    @FunctionalInterface
    public interface CustomFault {
        /** Returns the evidence that it took effect, and throws if there is none. */
        String perform() throws IOException;
    }

    /**
     * Runs a custom fault as an episode of its own. The checker requires no liveness meanwhile.
     *
     * @param name the fault's name in the history
     * @param nodes the brokers that it affects
     */
    public void during(String name, List<Integer> nodes, CustomFault customFault) throws IOException {
        int episode = ++episodes;
        resources.quiet(false);
        write(episode, name, "armed", nodes, "");
        write(episode, name, "verified", nodes, customFault.perform());
        write(episode, name, "disarmed", nodes, "");
        resources.quiet(true);
    }

    private void write(int episode, String name, String phase, List<Integer> nodes, String detail) {
        workloadContext
                .recorder()
                .write(nanos -> new Event.FaultStep(nanos, episode, name, phase, nodes, new TreeMap<>(), detail));
    }

    /** Counts the records that were acknowledged so far. */
    public long acknowledged() {
        return workloadContext.recorder().count(ACKNOWLEDGED);
    }

    /**
     * Waits until so many more records are acknowledged.
     *
     * @throws FaultException if they are not in time
     */
    public void awaitAcknowledged(long more, Duration timeout) {
        long wanted = acknowledged() + more;
        FaultContext.await(
                timeout,
                wanted + " acknowledged records",
                () -> acknowledged() >= wanted,
                () -> workloadContext.recorder().counts().toString());
    }

    /** Lets the clients work for some time. */
    public void runFor(Duration time) {
        awaitNanos(System.nanoTime() + time.toNanos());
    }

    /** Reports a problem that no check would find. The run continues, but does not pass. */
    public void remark(String what) {
        remarks.add(what);
    }

    private static void awaitNanos(long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
    }
}
