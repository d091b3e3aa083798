package io.flotilla.cli.transaction;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.PartitionNumberConverter;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.OpenTransaction;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.TransactionAdmin;
import io.flotilla.client.TransactionDescription;
import io.flotilla.client.TransactionState;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code flotilla transaction abort}. */
@Command(
        name = "abort",
        description =
                "Abort the open transaction of an id in all its partitions, or the hanging transaction of one partition. Its records are never delivered.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla transaction abort billing-1 --yes",
            "  flotilla transaction abort --topic orders --partition 3 --dry-run"
        })
final class TransactionAbort extends ClusterCommand {

    @Parameters(
            paramLabel = "ID",
            arity = "0..1",
            description = "The transactional id; see `flotilla transaction list`.")
    private @Nullable String id;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "The topic of a hanging transaction; see `flotilla transaction list --hanging`.")
    private @Nullable String topic;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            converter = PartitionNumberConverter.class,
            description = "Its partition.")
    private @Nullable Integer partition;

    @Mixin
    private Confirmation confirmation;

    TransactionAbort(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return id != null ? "abort transaction " + id : "abort the hanging transaction of " + topic + "-" + partition;
    }

    @Override
    protected void checkArguments() {
        if ((topic == null) != (partition == null) || (id == null) == (topic == null)) {
            throw usageError("give either a transactional id, or --topic and --partition");
        }
        confirmation.checkRequiringYes(this, "aborting a transaction");
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        if (id != null) {
            abort(cluster, id);
        } else {
            abortHanging(cluster, new TopicPartition(Objects.requireNonNull(topic), Objects.requireNonNull(partition)));
        }
        return ExitCode.OK;
    }

    private void abort(ClusterClient cluster, String transactionalId) throws IOException {
        TransactionAdmin admin = cluster.transactions();
        TransactionDescription transaction = admin.describe(transactionalId);
        if (transaction.state() != TransactionState.ONGOING) {
            throw notOpen();
        }
        confirmation.checkPermission(
                this, cluster.admin(), AccessOperation.WRITE, AccessResource.transactionalId(transactionalId));
        if (confirmation.confirm(
                this, TransactionViews.TRANSACTION, () -> List.of(transaction), "Abort this transaction?")) {
            if (!admin.abort(transactionalId)) {
                throw notOpen();
            }
            printer().show(TransactionViews.TRANSACTION, admin.describe(transactionalId));
        }
    }

    private void abortHanging(ClusterClient cluster, TopicPartition hanging) throws IOException {
        TransactionAdmin admin = cluster.transactions();
        confirmation.checkPermission(this, cluster.admin(), AccessOperation.ALTER, AccessResource.CLUSTER);
        OpenTransaction open = admin.list(false).hanging().stream()
                .filter(each -> each.partition().equals(hanging))
                .findFirst()
                .orElseThrow(this::notOpen);
        if (confirmation.confirm(this, TransactionViews.HANGING, () -> List.of(open), "Abort this transaction?")) {
            if (!admin.abortHanging(hanging)) {
                throw notOpen();
            }
            printer().show(TransactionViews.HANGING, open);
        }
    }

    private CommandFailed notOpen() {
        return new CommandFailed(new Failure(
                "cannot " + task(),
                id != null ? "its transaction is not open" : "the partition has no hanging transaction",
                "`flotilla transaction list` shows the open ones, and with --hanging the hanging ones",
                ExitCode.CONFLICT));
    }
}
