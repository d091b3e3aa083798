package io.flotilla.cli.cluster;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.command.Confirmation;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Admin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "alter",
        description = {
            "Change the defaults for topics or the replication throttles, without a restart. A default applies at once to"
                    + " every topic that has no value of its own. A change of the retention can delete records"
                    + " permanently, so an interactive user is asked to confirm it; a script is not."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla cluster alter --set log.retention.ms=30d --dry-run",
            "  flotilla cluster alter --broker-id 4 --set follower.replication.throttled.rate=10MiB"
        })
final class ClusterAlter extends ClusterCommand {
    @Option(
            names = {"-c", "--set"},
            paramLabel = "KEY=VALUE",
            description = "A broker setting, such as log.retention.ms=30d; may be repeated.")
    private Map<String, String> set = new LinkedHashMap<>();

    @Option(names = "--unset", paramLabel = "KEY", description = "Remove this setting; may be repeated.")
    private List<String> unset = new ArrayList<>();

    @Option(
            names = "--broker-id",
            paramLabel = "ID",
            description = "Change the settings of this broker (default: those of the whole cluster).")
    private @Nullable Integer brokerId;

    @Mixin
    private Confirmation confirmation;

    ClusterAlter(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "alter the cluster's settings";
    }

    @Override
    protected void checkArguments() {
        if (set.isEmpty() && unset.isEmpty()) {
            throw usageError("nothing to change: give --set KEY=VALUE or --unset KEY");
        }
        confirmation.check(this);
    }

    @Override
    protected ExitCode run(ClusterClient cluster) throws IOException {
        Admin admin = cluster.admin();
        OptionalInt broker = brokerId == null ? OptionalInt.empty() : OptionalInt.of(brokerId);
        boolean mayDropRecords = Stream.concat(set.keySet().stream(), unset.stream())
                .anyMatch(name -> name.startsWith("log.retention.") || name.equals("log.cleanup.policy"));
        if ((!mayDropRecords && !confirmation.isDryRun())
                || confirmation.confirm(
                        this,
                        ClusterSettings.VIEW,
                        () -> admin.planSettings(broker, set, unset),
                        "Records that these settings do not retain are deleted permanently. Change them?")) {
            printer().list(ClusterSettings.VIEW, admin.alterSettings(broker, set, unset));
        }
        return ExitCode.OK;
    }
}
