package io.flotilla.cli.group;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.GroupAdmin;
import io.flotilla.client.GroupState;
import io.flotilla.client.GroupSummary;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "delete",
        description = "Delete a consumer group that has no members, including its committed offsets.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla group delete billing --dry-run", "  flotilla group delete billing --yes"})
final class GroupDelete extends ClusterCommand {

    @Parameters(paramLabel = "GROUP", description = "The group; see `flotilla group list`.")
    private String group;

    @Mixin
    private Confirmation confirmation;

    GroupDelete(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "delete group " + group;
    }

    @Override
    protected void checkArguments() {
        confirmation.checkRequiringYes(this, "deleting group " + group + " with its offsets");
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        GroupAdmin groups = cluster.admin().groups();
        String question = "Delete group " + group + " with its offsets?";
        // This comes first because it fails without permission, whereas the list of groups would leave the group out.
        int offsets = groups.committed(group).size();
        confirmation.checkPermission(this, cluster.admin(), AccessOperation.DELETE, AccessResource.group(group));
        if (confirmation.confirm(this, GroupViews.SUMMARY, () -> List.of(summary(groups)), question)) {
            groups.delete(group);
            printer().show(GroupViews.DELETED, new GroupSummary(group, GroupState.EMPTY, 0, offsets));
        }
        return ExitCode.OK;
    }

    /** Fails where the group coordinator would, so that a dry run is accurate. */
    private GroupSummary summary(GroupAdmin groups) {
        GroupSummary found = groups.list().stream()
                .filter(one -> one.group().equals(group))
                .findFirst()
                .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_GROUP, "there is no consumer group '" + group + "'"));
        if (found.memberCount() > 0) {
            throw new Refused(
                    ErrorCode.GROUP_NOT_EMPTY, "group '" + group + "' has " + found.memberCount() + " members");
        }
        return found;
    }
}
