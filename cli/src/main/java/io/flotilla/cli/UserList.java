package io.flotilla.cli;

import io.flotilla.cli.failure.ExitCode;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "List the users that have a password. Those with a certificate show in `flotilla acl list` only.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla user list", "  flotilla user list -o name"})
final class UserList extends ClusterCommand {

    UserList(Terminal terminal, Cluster.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list users";
    }

    @Override
    ExitCode run(Cluster cluster) {
        printer().list(UserKinds.USER, cluster.access().users());
        return ExitCode.OK;
    }
}
