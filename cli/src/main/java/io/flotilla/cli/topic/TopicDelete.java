package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.Admin;
import io.flotilla.client.DeletedTopic;
import io.flotilla.client.TopicDescription;
import io.flotilla.client.TopicSummary;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delete",
        description = {
            "Delete a topic. Its records are kept for the cluster's configured grace period, during which"
                    + " `flotilla topic undelete` restores it."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla topic delete orders --dry-run",
            "  flotilla topic delete orders --yes",
            "  flotilla topic delete orders --now --yes"
        })
final class TopicDelete extends ClusterCommand {

    @Parameters(
            paramLabel = "NAME",
            description = "The topic. With --now, this may also be the id of an already deleted topic.")
    private String name;

    @Option(names = "--now", description = "Delete the records immediately. This cannot be undone.")
    private boolean now;

    @Mixin
    private Confirmation confirmation;

    TopicDelete(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "delete topic " + name;
    }

    @Override
    protected void checkArguments() {
        confirmation.checkRequiringYes(this, "deleting topic " + name + (now ? " with all its records" : ""));
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        Admin admin = cluster.admin();
        TopicSummary deleted = find(admin);
        confirmation.checkPermission(this, admin, AccessOperation.DELETE, AccessResource.topic(deleted.name()));
        String question =
                now ? "Permanently delete topic " + name + " with all its records?" : "Delete topic " + name + "?";
        if (!confirmation.confirm(this, DeletionViews.TOPIC, () -> List.of(loss(admin, deleted)), question)) {
            return ExitCode.OK;
        }
        if (now) {
            admin.deleteTopicNow(name);
        } else {
            admin.deleteTopic(name);
        }
        printer().show(TopicViews.DELETED, deleted);
        return ExitCode.OK;
    }

    private DeletionViews.TopicLoss loss(Admin admin, TopicSummary topic) {
        boolean isLive = topic.name().equals(name); // an already deleted topic is identified by its id
        return new DeletionViews.TopicLoss(
                topic, isLive ? DeletionViews.recordsOf(admin, admin.describeTopic(name)) : OptionalLong.empty(), now);
    }

    private TopicSummary find(Admin admin) {
        if (now) {
            for (DeletedTopic before : admin.listDeletedTopics()) {
                if (before.topic().topicId().equals(name)) {
                    return before.topic();
                }
            }
        }
        TopicDescription live = admin.describeTopic(name);
        return new TopicSummary(live.name(), live.topicId(), live.partitionCount(), live.replicationFactor());
    }
}
