package io.flotilla.cli.partition;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.PartitionNumberConverter;
import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.operation.OperationViews;
import io.flotilla.cli.operation.OperationWaiter;
import io.flotilla.client.Admin;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = {
            "Recover a partition that has permanently lost a majority of its replicas. This is a last"
                    + " resort: the partition continues from one replica, and every record that only the other"
                    + " replicas had is lost permanently. Without --accept-loss, the command changes nothing and"
                    + " shows the state of the replicas and what would be lost. If no replica is left, --empty-on"
                    + " restarts the partition without records."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla partition recover orders 0 --from 1",
            "  flotilla partition recover orders 0 --from 1 --accept-loss orders-0 --wait 1m",
            "  flotilla partition recover orders 0 --empty-on 3 --accept-loss orders-0"
        })
final class PartitionRecover extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Parameters(
            index = "1",
            paramLabel = "PARTITION",
            converter = PartitionNumberConverter.class,
            description = "The partition number, starting at 0.")
    private int partition;

    @Option(names = "--from", paramLabel = "ID", description = "The broker whose replica the partition continues from.")
    private @Nullable Integer from;

    @Option(
            names = "--empty-on",
            paramLabel = "ID",
            description =
                    "Instead of --from: restart the partition on this broker, from offset 0. All its records are lost.")
    private @Nullable Integer emptyOn;

    @Option(
            names = "--accept-loss",
            paramLabel = "TOPIC-PARTITION",
            description = "Perform the recovery. Repeat the exact partition name to confirm that records held only by"
                    + " the other replicas may be lost.")
    private @Nullable String acceptLoss;

    @Option(
            names = "--dry-run",
            description = "Show what would be lost, without changing anything. This is the default without"
                    + " --accept-loss.")
    private boolean dryRun;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = WaitTime.Converter.class,
            description = "With --accept-loss, wait up to this long until the partition has a leader again, and report"
                    + " progress on stderr.")
    private @Nullable WaitTime wait;

    PartitionRecover(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "recover partition " + partition + " of topic " + topic
                + (emptyOn != null ? " empty on broker " + emptyOn : " from broker " + from);
    }

    @Override
    protected void checkArguments() {
        if ((from == null) == (emptyOn == null)) {
            throw usageError(
                    "give either --from ID to keep that broker's records, or --empty-on ID to restart the partition without any");
        }
        String name = topic + "-" + partition;
        if (acceptLoss != null && !acceptLoss.equals(name)) {
            throw usageError("--accept-loss names '" + acceptLoss + "', but the partition to be recovered is '" + name
                    + "'; nothing was changed");
        }
        if (dryRun && acceptLoss != null) {
            throw usageError("--accept-loss and --dry-run are mutually exclusive");
        }
        if (wait != null && acceptLoss == null) {
            throw usageError("--wait has nothing to wait for without --accept-loss " + name);
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        Admin admin = cluster.admin();
        TopicPartition named = new TopicPartition(topic, partition);
        int broker = emptyOn != null ? emptyOn : Objects.requireNonNull(from);
        if (acceptLoss == null) {
            showPlan(admin, named, broker);
            return ExitCode.OK;
        }
        OperationDescription operation = emptyOn != null
                ? admin.restartPartitionEmpty(named, broker, acceptLoss)
                : admin.recoverPartition(named, broker, acceptLoss);
        if (wait != null) {
            operation = new OperationWaiter(admin, terminal().err(), task()).await(operation, wait.duration());
        }
        printer().show(OperationViews.OPERATION, operation);
        return ExitCode.OK;
    }

    private void showPlan(Admin admin, TopicPartition named, int broker) {
        boolean empty = emptyOn != null;
        var recovery = new RecoveryViews.Recovery(
                named,
                broker,
                empty,
                empty ? admin.planEmptyRestart(named, broker) : admin.recoverableReplicas(named, broker));
        printer().show(RecoveryViews.RECOVERY, recovery);
        if (!empty && !recovery.survivor().isUsable()) { // after the table, which shows the alternatives
            throw new CommandFailed(new Failure(
                    "cannot " + task(),
                    "the replica on broker " + broker + " is not usable",
                    "fix it or name a usable one; if there is none, --empty-on restarts the partition without records",
                    ExitCode.of(ErrorCode.INVALID_REQUEST)));
        }
    }
}
