package io.flotilla.cli.user;

import static io.flotilla.cli.output.Escaping.shellQuoted;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.UserNameConverter;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.AccessAdmin;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.AccessRule;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "delete",
        description = "Delete a user and its ACLs and quotas, and close its connections.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla user delete billing --dry-run", "  flotilla user delete billing --yes"})
final class UserDelete extends ClusterCommand {

    @Parameters(
            paramLabel = "USER",
            converter = UserNameConverter.class,
            description = "The user; see `flotilla user list`.")
    private String name;

    @Mixin
    private Confirmation confirmation;

    UserDelete(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "delete user " + shellQuoted(name);
    }

    @Override
    protected void checkArguments() {
        confirmation.checkRequiringYes(this, "deleting user " + shellQuoted(name) + " with its ACLs and quotas");
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        confirmation.checkPermission(this, cluster.admin(), AccessOperation.ALTER, AccessResource.CLUSTER);
        AccessAdmin access = cluster.access();
        String question = "Delete user " + shellQuoted(name) + " with its ACLs and quotas?";
        if (confirmation.confirm(this, UserViews.DELETED, () -> List.of(loss(access)), question)) {
            printer().show(UserViews.DELETED, new UserViews.Deleted(name, access.deleteUser(name)));
        }
        return ExitCode.OK;
    }

    /** Fails where the broker would, so that a dry run is accurate. */
    private UserViews.Deleted loss(AccessAdmin access) {
        List<AccessRule> rules =
                access.rules().stream().filter(rule -> rule.user().equals(name)).toList();
        if (rules.isEmpty()
                && access.users().stream().noneMatch(user -> user.name().equals(name))
                && access.quotas().stream()
                        .noneMatch(quota -> quota.subject().user().equals(Optional.of(name)))) {
            throw new Refused(
                    ErrorCode.UNKNOWN_USER, "there is no password, ACL or quota for user " + shellQuoted(name));
        }
        return new UserViews.Deleted(name, rules);
    }
}
