package io.flotilla.chaos.command;

import io.flotilla.chaos.backend.Backend;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.plan.HeldPlan;
import io.flotilla.chaos.plan.Plan;
import io.flotilla.chaos.plan.PlanGenerator;
import io.flotilla.chaos.plan.PlannedFault;
import io.flotilla.chaos.plan.Scenario;
import io.flotilla.chaos.run.RunSettings;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "run",
        description = {
            "Start a cluster, inject faults from a seeded plan under load, and check the history.",
            "",
            "One directory gets the plan, the history, the brokers' logs, the results and the report. Exits with"
                    + " 0 only if the verdict is valid. A run that proves nothing fails."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla chaos run --time 5m",
            "  flotilla chaos run --brokers 5 --seed 42 --faults N1,N3,N4 --time 1h",
            "  flotilla chaos run --scenarios B7,B11",
            "  flotilla chaos run --hold 2m --faults N3,N25,N30",
            "  sudo flotilla chaos run --backend netns --faults N17,N13 --time 10m"
        })
final class RunCommand implements Callable<Integer>, Task {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private BackendOptions where;

    @Mixin
    private WorkloadOptions what;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description = "The seed of the plan and the workloads (default: a random one, which is printed).")
    private @Nullable Long seed;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            converter = WaitTime.Converter.class,
            defaultValue = "5m",
            description = "How long to inject faults, such as 90s, 5m or 1h (default: ${DEFAULT-VALUE}).")
    private WaitTime time;

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            converter = WaitTime.Converter.class,
            description = "Inject each kind of fault in turn and hold it this long. Checks that clients are served"
                    + " meanwhile (C24), that the health commands report it if they are not (C25), and that the"
                    + " doctor names the cause (C26).")
    private @Nullable WaitTime hold;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "The directory of the run, which must be empty or new (default: chaos-SEED).")
    private @Nullable Path directory;

    @SuppressWarnings("NullAway.Init") // set by picocli
    RunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public String task() {
        return "run chaos";
    }

    @Option(
            names = "--scenarios",
            paramLabel = "NAMES",
            split = ",",
            description = "Run these fixed plans instead of a random one: ${COMPLETION-CANDIDATES}. Each gets its own"
                    + " cluster and its own subdirectory.")
    private List<Scenario> scenarios = List.of();

    @Override
    public Integer call() throws IOException {
        long chosen = seed == null ? System.nanoTime() & Integer.MAX_VALUE : seed;
        Path path = directory == null ? Path.of("chaos-" + chosen) : directory;
        if (hold != null) {
            requireHoldable();
            return runHeld(new RunDirectory(path).created(task()), chosen, hold.duration());
        }
        RunDirectory runDirectory = new RunDirectory(path).created(task());
        return scenarios.isEmpty() ? runRandom(runDirectory, chosen) : runScenarios(runDirectory, chosen);
    }

    private void requireHoldable() {
        if (!scenarios.isEmpty() || spec.commandLine().getParseResult().hasMatchedOption("--time")) {
            throw new ParameterException(
                    spec.commandLine(), "--hold injects each kind of --faults once; leave out --time and --scenarios");
        }
        if (where.kind() == BackendOptions.Kind.REMOTE || where.brokers() < 3) {
            throw new ParameterException(
                    spec.commandLine(), "--hold needs 3 or more brokers, and the backend local or netns");
        }
    }

    private int runHeld(RunDirectory runDirectory, long chosen, Duration length) throws IOException {
        Set<FaultId> kinds = where.allowed().isEmpty() ? EnumSet.allOf(FaultId.class) : where.allowed();
        try (Backend backend = Backends.open(
                where, runDirectory.path(), kinds, HeldPlan.BROKER_SETTINGS, what.workloadsOr(Set.of()))) {
            requirePossible(where.unsupported(backend.faults()), backend.faults());
            List<PlannedFault> faults = backend.faults().stream()
                    .flatMap(kind -> HeldPlan.faults(chosen, kind, length).stream())
                    .toList();
            Plan plan = HeldPlan.of(chosen, where.brokers(), faults);
            return new CheckedRun(terminal, runDirectory).run(backend, what.applyTo(RunSettings.held(plan)));
        }
    }

    private int runRandom(RunDirectory runDirectory, long chosen) throws IOException {
        try (Backend backend = Backends.open(where, runDirectory.path(), where.faults(), Map.of(), workloads())) {
            Set<FaultId> possible = EnumSet.noneOf(FaultId.class);
            possible.addAll(backend.faults());
            possible.retainAll(where.faults());
            requirePossible(where.unsupported(possible), possible);
            Plan plan = PlanGenerator.random(
                    chosen, time.duration(), backend.nodes().size(), possible);
            return new CheckedRun(terminal, runDirectory).run(backend, withOptions(RunSettings.of("random", plan)));
        }
    }

    private int runScenarios(RunDirectory runDirectory, long chosen) throws IOException {
        int worst = ExitCode.OK.number();
        for (Scenario scenario : scenarios) {
            RunDirectory own = new RunDirectory(runDirectory.path().resolve(scenario.name())).created(task());
            try (Backend backend =
                    Backends.open(where, own.path(), scenario.requiredFaults(), scenario.overrides(), workloads())) {
                requirePossible(scenario.requiredFaults(), backend.faults());
                Plan plan = scenario.plan(chosen, backend.nodes().size());
                int exitCode = new CheckedRun(terminal, own).run(backend, withOptions(RunSettings.of(scenario, plan)));
                worst = Math.max(worst, exitCode);
            }
        }
        return worst;
    }

    /** A remote cluster may be too old for conditional appends, so it gets them only on request. */
    private RunSettings withOptions(RunSettings usual) {
        return what.applyTo(where.kind() == BackendOptions.Kind.REMOTE ? usual.withoutConditionalAppends() : usual);
    }

    private Set<String> workloads() {
        return what.workloadsOr(RunSettings.ALL_WORKLOADS);
    }

    private void requirePossible(Set<FaultId> wanted, Set<FaultId> possible) {
        Set<FaultId> missing = EnumSet.noneOf(FaultId.class);
        missing.addAll(wanted);
        missing.removeAll(possible);
        if (!missing.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "faults " + missing + " are not possible with this backend here; choose from " + possible);
        }
    }
}
