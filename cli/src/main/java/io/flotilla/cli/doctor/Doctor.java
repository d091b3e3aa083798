package io.flotilla.cli.doctor;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.ProgressPoller;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.diagnosis.Cause;
import io.flotilla.cli.diagnosis.ClusterSample;
import io.flotilla.cli.diagnosis.Diagnosis;
import io.flotilla.cli.diagnosis.Finding;
import io.flotilla.cli.diagnosis.PartitionState;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.output.OutputFormat;
import io.flotilla.client.ClientSettings;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code flotilla doctor}. */
@Command(
        name = "doctor",
        description = {
            "Find out why the cluster or a consumer group is stuck.",
            "",
            "Each finding has its evidence and a command that helps. Exits with 0 if there is no finding, with 9 if one is"
                    + " critical, and otherwise with 8. The command changes nothing."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla doctor", "  flotilla doctor --stuck-after 10m -o jsonl | jq -r .cause"})
public final class Doctor extends ClusterCommand {
    /** Longer than an election, which is not a finding. */
    private static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(2);

    /** Shorter than that of other commands, because requests to a broken cluster are expected to time out. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(6);

    @Mixin
    private StuckAfterOption stuckAfter;

    public Doctor(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "check the cluster";
    }

    @Override
    protected ClusterClient connect(ClusterClient.Connector to, ClientSettings settings) {
        Duration timeout = hasOption("--timeout") ? settings.requestTimeout() : REQUEST_TIMEOUT;
        try {
            return to.connect(settings.withRequestTimeout(timeout).withAttemptTimeout(timeout.dividedBy(2)));
        } catch (CommandFailed failed) {
            Failure failure = failed.failure();
            if (failure.exitCode() != ExitCode.CANNOT_CONNECT) {
                throw failed;
            }
            print(List.of(Diagnosis.unreachable(failure.why())), ClusterSample.NONE);
            throw new CommandFailed(new Failure(failure.what(), failure.why(), failure.remedy(), ExitCode.CRITICAL));
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        try (ClusterSampler sampler = new ClusterSampler(cluster, Clock.systemUTC(), stuckAfter.duration())) {
            ClusterSample sample = sampler.next();
            if (sample.cluster().failure().isPresent() && !sample.cluster().isSilent()) {
                throw sample.cluster().failure().get();
            }
            List<Finding> findings = findingsOf(sample);
            if (!findings.isEmpty()
                    && new ProgressPoller(terminal().err(), "a second sample", CONFIRMATION_DELAY, CONFIRMATION_DELAY)
                            .awaitNextPoll()) {
                sample = sampler.next();
                findings = Diagnosis.confirmed(findings, findingsOf(sample));
            }
            print(findings, sample);
            if (findings.isEmpty()) {
                return ExitCode.OK;
            }
            return findings.stream().anyMatch(finding -> finding.cause().severity() == Cause.Severity.CRITICAL)
                    ? ExitCode.CRITICAL
                    : ExitCode.WARNINGS;
        }
    }

    private List<Finding> findingsOf(ClusterSample sample) {
        return Diagnosis.of(sample, PartitionState.of(sample), stuckAfter.duration());
    }

    private void print(List<Finding> findings, ClusterSample sample) {
        if (format() == OutputFormat.TABLE) {
            terminal().out().print(FindingViews.report(findings, sample));
        } else {
            printer().list(FindingViews.FINDING, findings);
        }
    }
}
