package io.flotilla.cli;

import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.AccessRule;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = "List the access rules, by user.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla acl list", "  flotilla acl list billing -o jsonl"})
final class AclList extends ClusterCommand {

    @Parameters(
            paramLabel = "USER",
            arity = "0..1",
            converter = UserName.class,
            description = "Only those that hold for this user, which those for everybody do too.")
    private @Nullable String user;

    AclList(Terminal terminal, Cluster.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list access rules";
    }

    @Override
    ExitCode run(Cluster cluster) {
        List<AccessRule> rules = cluster.access().rules().stream()
                .filter(rule ->
                        user == null || rule.user().equals(user) || rule.user().equals(AccessRule.ANY))
                .sorted(Comparator.comparing(AccessRule::user))
                .toList();
        printer().list(RuleKinds.RULE, rules);
        return ExitCode.OK;
    }
}
