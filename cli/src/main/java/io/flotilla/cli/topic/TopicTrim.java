package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.PartitionNumberConverter;
import io.flotilla.cli.argument.StopPositionConverter;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.View;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.OffsetOutOfRange;
import io.flotilla.protocol.error.Refused;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "trim",
        description = {
            "Permanently delete a partition's oldest records. An interactive user is asked to confirm"
                    + " unless --yes is given; a script is not."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla topic trim orders --partition 0 --to 1500 --dry-run",
            "  flotilla topic trim orders -p 0 --to end --yes",
            "  flotilla topic trim orders -p 0 --to 1500 -o json | jq .logStartOffset"
        })
final class TopicTrim extends ClusterCommand {
    private static final View<Trimmed> TRIMMED = View.plain(
            "TrimmedPartition",
            trimmed -> trimmed.partition().toString(),
            trimmed -> Map.of(
                    "topic", trimmed.partition().topic(),
                    "partition", trimmed.partition().partition(),
                    "logStartOffset", trimmed.logStartOffset()),
            List.of(
                    Column.text("TOPIC", trimmed -> trimmed.partition().topic()),
                    Column.number("PARTITION", trimmed -> trimmed.partition().partition()),
                    Column.number("LOG-START", Trimmed::logStartOffset)));

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            required = true,
            converter = PartitionNumberConverter.class,
            description = "The partition.")
    private int partition;

    @Option(
            names = "--to",
            paramLabel = "POSITION",
            required = true,
            converter = StopPositionConverter.class,
            description = "The first record to keep: an offset, a time, or end to delete all current records.")
    private Position to;

    @Mixin
    private Confirmation confirmation;

    TopicTrim(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    /** The result of a trim. */
    private record Trimmed(TopicPartition partition, long logStartOffset) {}

    @Override
    public String task() {
        return "trim partition " + partition + " of topic " + topic;
    }

    @Override
    protected void checkArguments() {
        confirmation.check(this);
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        TopicPartition trimmed = new TopicPartition(topic, partition);
        long offset = offset(cluster, trimmed);
        confirmation.checkPermission(this, cluster.admin(), AccessOperation.DELETE, AccessResource.topic(topic));
        String question = "Permanently delete these records of " + trimmed + "?";
        if (confirmation.confirm(
                this, DeletionViews.PARTITION, () -> List.of(loss(cluster, trimmed, offset)), question)) {
            long start = cluster.admin().trim(trimmed, offset);
            printer().show(TRIMMED, new Trimmed(trimmed, start));
        }
        return ExitCode.OK;
    }

    /** Fails where the partition's leader would, so that a dry run is accurate. */
    private static DeletionViews.PartitionLoss loss(ClusterClient cluster, TopicPartition trimmed, long offset) {
        String source = cluster.admin().describeTopic(trimmed.topic()).config().get(MirrorAdmin.SOURCE_SETTING);
        if (source != null) {
            throw new Refused(
                    ErrorCode.CONFLICT,
                    "topic '" + trimmed.topic()
                            + "' is a read-only mirror of a topic in another cluster; trim that topic,"
                            + " or make this one writable with 'flotilla mirror promote'",
                    Map.of("topic", trimmed.topic(), "mirror_source_topic_id", source));
        }
        long first = DeletionViews.offsetOf(cluster.admin(), trimmed, Position.beginning());
        long end = DeletionViews.offsetOf(cluster.admin(), trimmed, Position.end());
        if (offset > end) {
            throw new OffsetOutOfRange(offset, first, end);
        }
        return new DeletionViews.PartitionLoss(trimmed, first, Math.max(first, offset));
    }

    private long offset(ClusterClient cluster, TopicPartition trimmed) {
        return DeletionViews.offsetOf(cluster.admin(), trimmed, to);
    }
}
