package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "add-partitions",
        description = {
            "Increase a topic's partition count. Afterward, a key may map to a different partition than" + " before."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla topic add-partitions orders --partitions 12"})
final class TopicAddPartitions extends ClusterCommand {

    @Parameters(paramLabel = "NAME", description = "The topic.")
    private String name;

    @Mixin
    private PartitionCountOption partitions;

    @Option(names = "--dry-run", description = "Show the resulting topic, without changing anything.")
    private boolean dryRun;

    TopicAddPartitions(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "add partitions to topic " + name;
    }

    @Override
    protected void checkArguments() {
        if (partitions.count().isEmpty()) {
            throw usageError("--partitions is missing: give the new total, including the existing partitions");
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        int count = partitions.count().orElseThrow();
        Admin admin = cluster.admin();
        printer().show(TopicViews.TOPIC, dryRun ? admin.planPartitions(name, count) : admin.addPartitions(name, count));
        return ExitCode.OK;
    }
}
