package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description = "List the topics that you have permission to describe, sorted by name.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla topic list",
            "  flotilla topic list -o name | xargs -n 1 flotilla topic show",
            "  flotilla topic list --deleted"
        })
final class TopicList extends ClusterCommand {

    @Option(
            names = "--deleted",
            description = "List the deleted topics that can still be restored, with the time remaining.")
    private boolean deleted;

    TopicList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return deleted ? "list deleted topics" : "list topics";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        if (deleted) {
            printer().list(TopicViews.UNDELETABLE, cluster.admin().listDeletedTopics());
        } else {
            printer().list(TopicViews.SUMMARY, cluster.admin().listTopics());
        }
        return ExitCode.OK;
    }
}
