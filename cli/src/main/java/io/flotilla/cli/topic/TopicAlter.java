package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Admin;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "alter",
        description = {
            "Change a topic's settings. Settings that are not given are unchanged. Shortening the"
                    + " retention deletes records permanently, so an interactive user is asked to confirm it; a"
                    + " script is not."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla topic alter orders --set retention.ms=1d --dry-run",
            "  flotilla topic alter orders --set max.message.bytes=64KiB --unset retention.bytes"
        })
final class TopicAlter extends ClusterCommand {

    @Parameters(paramLabel = "NAME", description = "The topic.")
    private String name;

    @Mixin
    private TopicConfigOptions settings;

    @Option(
            names = "--unset",
            paramLabel = "KEY",
            description = "Reset this setting to the cluster's default; may be repeated.")
    private List<String> unset = new ArrayList<>();

    @Mixin
    private Confirmation confirmation;

    TopicAlter(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "alter topic " + name;
    }

    @Override
    protected void checkArguments() {
        if (settings.byName().isEmpty() && unset.isEmpty()) {
            throw usageError("nothing to change: give --set KEY=VALUE or --unset KEY");
        }
        confirmation.check(this);
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        Admin admin = cluster.admin();
        if (confirmChange(admin)) {
            printer().show(TopicViews.TOPIC, admin.alterTopicConfig(name, settings.byName(), unset));
        }
        return ExitCode.OK;
    }

    private boolean confirmChange(Admin admin) throws IOException {
        boolean mayDropRecords = Stream.concat(settings.byName().keySet().stream(), unset.stream())
                .anyMatch(TopicConfigChange::isRetention);
        if (!confirmation.showsPlan(this) || (!mayDropRecords && !confirmation.isDryRun())) {
            return true;
        }
        String question = "Records beyond the new retention are deleted permanently. Change topic " + name + "?";
        List<TopicConfigChange> changes;
        try {
            changes = TopicConfigChange.between(
                    admin.describeTopic(name), admin.planTopicConfig(name, settings.byName(), unset));
        } catch (LogException refused) {
            // Brokers of older releases can alter a topic but cannot plan the change.
            if (refused.code() == ErrorCode.UNSUPPORTED_VERSION && !confirmation.isDryRun()) {
                return confirmation.confirmWithoutPlan(this, question);
            }
            throw refused;
        }
        boolean isHarmless = changes.stream().noneMatch(TopicConfigChange::dropsRecords);
        return (isHarmless && !confirmation.isDryRun())
                || confirmation.confirm(this, TopicConfigChange.VIEW, () -> changes, question);
    }
}
