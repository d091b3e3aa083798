package io.flotilla.suite.availability;

import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.backend.netns.NetnsBackend;
import io.flotilla.chaos.backend.netns.NetnsSettings;
import io.flotilla.chaos.check.availability.AvailabilityCheck;
import io.flotilla.chaos.check.availability.DiagnosisCheck;
import io.flotilla.chaos.check.availability.DoctorFinding;
import io.flotilla.chaos.check.availability.Outage;
import io.flotilla.chaos.check.availability.Outages;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.HistoryReader;
import io.flotilla.chaos.plan.HeldPlan;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.RunSettings;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.suite.scenario.ScenarioRunner;
import io.flotilla.suite.scenario.SuiteScenario;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Runs the {@link HeldPlan} of one cluster under a light load. */
record AvailabilityScenario(ClusterPlan cluster) implements SuiteScenario {
    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        LocalSettings settings =
                usual.with(HeldPlan.BROKER_SETTINGS).enabling(cluster.kinds()).awaiting(HeldPlan.RECOVERY_TIMEOUT);
        // One at a time, since nine JVMs that start together on two cores exceed their timeouts.
        synchronized (AvailabilityScenario.class) {
            return cluster.netns()
                    ? NetnsBackend.open(new NetnsSettings(settings, LoopDisk.Kind.EXT4))
                    : LocalBackend.open(settings);
        }
    }

    @Override
    public RunSettings runSettings(RunSettings usual) {
        return RunSettings.held(cluster.plan());
    }

    @Override
    public List<Topic> topics() {
        return List.of(new Topic("orders", 3, 3, Map.of()));
    }

    @Override
    public void run(ScenarioContext context) {
        context.runPlan(cluster.plan());
    }

    /** Prints the longest outage of each fault, and the doctor's findings. The checker reports those that are too long. */
    @Override
    public List<String> verify(LocalBackend backend) {
        var timeline = new FaultTimeline();
        var outages = new Outages();
        var diagnoses = new DiagnosisCheck(outages, timeline, new Violations());
        HistoryReader.read(backend.site().directory().resolve(ChaosRun.HISTORY), event -> {
            outages.accept(event);
            diagnoses.accept(event);
            if (event instanceof Event.FaultStep step) {
                timeline.accept(step);
            }
        });
        outages.end();
        timeline.intervals()
                .forEach(fault -> System.out.println(
                        resultLine(fault, outages.longestDuring(fault), diagnoses.findingsDuring(fault))));
        return List.of();
    }

    private String resultLine(FaultTimeline.Interval fault, Optional<Outage> longest, List<DoctorFinding> findings) {
        FaultId kind = FaultId.valueOf(fault.armed().fault());
        String status = longest.filter(Outage::exceedsLimit).isEmpty()
                ? "SERVED"
                : AvailabilityCheck.appliesTo(fault) ? "UNAVAILABLE" : "EXEMPT";
        return String.format(
                Locale.ROOT,
                "RESULT seed=%d %s %s %s %s outage=%s probe='%s' brokers=%s doctor=%s %s",
                cluster.seed(),
                cluster.backend(),
                kind.code(),
                kind,
                fault.isVerified() ? status : "UNVERIFIED",
                ScenarioRunner.seconds(longest.map(Outage::length).orElse(Duration.ZERO)),
                longest.map(Outage::probe).orElse(""),
                fault.armed().nodes(),
                findings,
                fault.armed().parameters());
    }
}
