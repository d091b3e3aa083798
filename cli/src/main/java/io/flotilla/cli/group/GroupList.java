package io.flotilla.cli.group;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "List the consumer groups that you have permission to describe.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla group list", "  flotilla group list -o jsonl"})
final class GroupList extends ClusterCommand {

    GroupList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list consumer groups";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().list(GroupViews.SUMMARY, cluster.admin().groups().list());
        return ExitCode.OK;
    }
}
