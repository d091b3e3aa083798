package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.NewTopic;
import io.flotilla.client.TopicDescription;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "create",
        description = "Create a topic.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla topic create orders",
            "  flotilla topic create orders --partitions 6 -r 3",
            "  flotilla topic create orders --if-not-exists -o json",
            "  flotilla topic create orders --partitions 100 --dry-run",
            "  flotilla topic create audit -c retention.ms=30d -c segment.bytes=64MiB"
        })
final class TopicCreate extends ClusterCommand {
    /** The value that makes {@link NewTopic} use the cluster's default. */
    private static final int CLUSTER_DEFAULT = 0;

    @Parameters(paramLabel = "NAME", description = "The topic name: 1 to 249 letters, digits, '.', '_' or '-'.")
    private String name;

    @Mixin
    private PartitionCountOption partitions;

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "COUNT",
            converter = ReplicationFactorConverter.class,
            description = "The number of replicas per partition, from 1 to the number of brokers (default: the"
                    + " cluster's default).")
    private @Nullable Integer replicationFactor;

    @Mixin
    private TopicConfigOptions settings;

    @Option(names = "--if-not-exists", description = "If the topic already exists, leave it unchanged and succeed.")
    private boolean ifNotExists;

    @Option(
            names = "--dry-run",
            description = "Show the resulting topic, without creating it. The real topic will have a different id.")
    private boolean dryRun;

    TopicCreate(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "create topic " + name;
    }

    @Override
    protected void checkArguments() {
        if (partitions.count().orElse(1) < 1) {
            throw usageError("--partitions " + partitions.count().getAsInt()
                    + " is less than 1; leave it out for the cluster's default");
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().show(TopicViews.TOPIC, createOrFind(cluster));
        return ExitCode.OK;
    }

    private TopicDescription createOrFind(ClusterClient cluster) {
        try {
            NewTopic topic = new NewTopic(
                    name,
                    partitions.count().orElse(CLUSTER_DEFAULT),
                    replicationFactor == null ? CLUSTER_DEFAULT : replicationFactor,
                    settings.byName());
            return dryRun ? cluster.admin().planTopic(topic) : cluster.admin().createTopic(topic);
        } catch (LogException refused) {
            if (ifNotExists && refused.code() == ErrorCode.TOPIC_ALREADY_EXISTS) {
                return cluster.admin().describeTopic(name);
            }
            throw refused;
        }
    }
}
