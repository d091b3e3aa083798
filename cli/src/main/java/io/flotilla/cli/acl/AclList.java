package io.flotilla.cli.acl;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.UserNameConverter;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.AccessRule;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = "List ACLs, sorted by user.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla acl list", "  flotilla acl list billing -o jsonl"})
final class AclList extends ClusterCommand {

    @Parameters(
            paramLabel = "USER",
            arity = "0..1",
            converter = UserNameConverter.class,
            description = "List only the ACLs that apply to this user, including those for '*'.")
    private @Nullable String user;

    AclList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list ACLs";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        List<AccessRule> rules = cluster.access().rules().stream()
                .filter(rule ->
                        user == null || rule.user().equals(user) || rule.user().equals(AccessRule.ANY))
                .sorted(Comparator.comparing(AccessRule::user))
                .toList();
        printer().list(AclViews.RULE, rules);
        return ExitCode.OK;
    }
}
