package io.flotilla.cli.cluster;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.ProgressPoller;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.Admin;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.ClusterRecoveryPlan;
import io.flotilla.client.PartitionDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "recover",
        description = "Recover a cluster that has permanently lost a majority of its metadata voters. This is a last"
                + " resort: the metadata and the partitions continue from the brokers that respond, and whatever"
                + " only the other brokers had is lost. Without --accept-loss, the command changes nothing and"
                + " shows what may be lost.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla cluster recover --dry-run", "  flotilla cluster recover --accept-loss 2,3 --wait 5m"})
final class ClusterRecover extends ClusterCommand {
    @Option(
            names = "--accept-loss",
            paramLabel = "ID",
            split = ",",
            description = "Perform the recovery. Name exactly the lost brokers that the dry run shows.")
    private List<Integer> lost = new ArrayList<>();

    @Option(
            names = "--dry-run",
            description =
                    "Show what may be lost, without changing anything. This is the default without --accept-loss.")
    private boolean dryRun;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = WaitTime.Converter.class,
            description = "With --accept-loss, wait up to this long until the recovered partitions have leaders, and"
                    + " report progress on stderr.")
    private @Nullable WaitTime wait;

    ClusterRecover(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "recover the cluster";
    }

    @Override
    protected void checkArguments() {
        if (dryRun && !lost.isEmpty()) {
            throw usageError("--accept-loss and --dry-run are mutually exclusive");
        }
        if (wait != null && lost.isEmpty()) {
            throw usageError("--wait has nothing to wait for without --accept-loss");
        }
    }

    /** One attempt takes long, because it waits for the lost brokers and replays the metadata's log. */
    @Override
    protected ClusterClient connect(ClusterClient.Connector to, ClientSettings settings) {
        return to.connect(settings.withAttemptTimeout(settings.requestTimeout().dividedBy(2)));
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        Admin admin = cluster.admin();
        ClusterRecoveryPlan plan = lost.isEmpty() ? admin.planClusterRecovery() : admin.recoverCluster(lost);
        printer().show(ClusterRecoveryView.of(lost.isEmpty()), plan);
        if (wait != null) {
            await(admin, plan, wait.duration());
        }
        return ExitCode.OK;
    }

    private void await(Admin admin, ClusterRecoveryPlan plan, Duration atMost) {
        ProgressPoller poller = new ProgressPoller(terminal().err(), "the recovery", atMost, Duration.ofSeconds(1));
        for (Optional<String> left = remaining(admin, plan); left.isPresent(); left = remaining(admin, plan)) {
            poller.report(left.get());
            if (!poller.awaitNextPoll()) {
                throw new CommandFailed(new Failure(
                        "the recovery is not complete after " + atMost.toMillis() + " ms",
                        left.get(),
                        "the brokers continue by themselves; `flotilla doctor` shows what is left",
                        ExitCode.TIMEOUT));
            }
        }
    }

    private static Optional<String> remaining(Admin admin, ClusterRecoveryPlan plan) {
        Set<TopicPartition> recovered = plan.partitions().stream()
                .filter(partition -> partition.action() == ClusterRecoveryPlan.Action.RECOVER)
                .map(ClusterRecoveryPlan.Partition::partition)
                .collect(Collectors.toSet());
        try {
            if (admin.describeCluster().metadataVersion() < plan.metadataVersion()) {
                return Optional.of("the brokers are restarting");
            }
            long leaderless = admin.describeTopics(List.of()).stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .filter(partition -> partition.leaderBrokerId().isEmpty())
                            .map(PartitionDescription::partition))
                    .filter(recovered::contains)
                    .count();
            return leaderless == 0
                    ? Optional.empty()
                    : Optional.of("recovered partitions without a leader: " + leaderless);
        } catch (LogException failure) {
            if (!failure.code().retriable()) {
                throw failure;
            }
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }
}
