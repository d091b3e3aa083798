package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Admin;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "undelete",
        description = "Restore a deleted topic with its settings and records, if it has not been purged yet.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla topic undelete orders",
            "  flotilla topic undelete 0f3c6a1e2b4d5f60718293a4b5c6d7e8   # by id, if the name is ambiguous"
        })
final class TopicUndelete extends ClusterCommand {

    @Parameters(paramLabel = "NAME", description = "The topic name, or its id as shown by `topic list --deleted`.")
    private String name;

    TopicUndelete(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "undelete topic " + name;
    }

    @Override
    protected List<String> topicNames(Admin admin) {
        return admin.listDeletedTopics().stream()
                .map(deleted -> deleted.topic().name())
                .toList();
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().show(TopicViews.TOPIC, cluster.admin().undeleteTopic(name));
        return ExitCode.OK;
    }
}
