package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.backup.BackupViews;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.output.View;
import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.TopicDescription;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        description = "Show a topic with its settings, partitions, leaders, offsets and in-sync replicas.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla topic show orders", "  flotilla topic show orders -o json | jq '.partitions[].leader'"})
final class TopicShow extends ClusterCommand {

    @Parameters(paramLabel = "NAME", description = "The topic.")
    private String name;

    TopicShow(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "show topic " + name;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        TopicDescription topic = cluster.admin().describeTopic(name);
        View<TopicDescription> view =
                BackupViews.withStorage(TopicViews.TOPIC, BackupViews.storageOf(cluster.admin(), name));
        String source = topic.config().get(MirrorAdmin.SOURCE_SETTING);
        printer().show(source == null ? view : MirrorTopicView.of(view, mirrorOf(cluster, source)), topic);
        return ExitCode.OK;
    }

    /** The responding broker may not know a new topic yet. */
    private MirrorAdmin.Topic mirrorOf(ClusterClient cluster, String sourceTopicId) {
        return cluster.mirrors().status().topics().stream()
                .filter(mirror -> mirror.name().equals(name))
                .findFirst()
                .orElse(new MirrorAdmin.Topic(name, sourceTopicId, Duration.ZERO, Optional.empty()));
    }
}
