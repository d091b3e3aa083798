package io.flotilla.cli.cluster;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.ClusterDescription;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "show",
        description = "Show the cluster id, the metadata quorum and the brokers.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla cluster show",
            "  flotilla cluster show -b broker-1:9094,broker-2:9094 -o json",
            "  flotilla cluster show --wait healthy && flotilla topic create orders",
            "  flotilla cluster show --wait healthy=10m -o name"
        })
final class ClusterShow extends ClusterCommand {
    private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);
    private static final Duration REQUEST_MIN = Duration.ofSeconds(1);

    @Option(
            names = "--wait",
            paramLabel = "healthy[=DURATION]",
            converter = HealthWaiter.Converter.class,
            description = {
                "Wait until all brokers are in service, every partition has a leader, and all replicas are"
                        + " caught up. Also waits while no broker is reachable. Remaining problems are reported on"
                        + " stderr. Exits with 7 after DURATION, or else after --timeout if given, or else after 5"
                        + " minutes."
            })
    private HealthWaiter.@Nullable Goal goal;

    private @Nullable HealthWaiter wait;

    ClusterShow(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "show the cluster";
    }

    @Override
    protected ClusterClient connect(ClusterClient.Connector to, ClientSettings settings) {
        if (goal == null) {
            return super.connect(to, settings);
        }
        Duration requested = goal.atMost();
        Duration atMost =
                requested != null ? requested : hasOption("--timeout") ? settings.requestTimeout() : DEFAULT_WAIT;
        HealthWaiter waiter = new HealthWaiter(terminal().err(), atMost);
        wait = waiter;
        return waiter.connect(
                to,
                settings.withAttemptTimeout(within(settings.attemptTimeout(), atMost.dividedBy(2)))
                        .withRequestTimeout(within(settings.requestTimeout(), atMost)));
    }

    /** Caps a timeout, so that one request does not take much longer than the whole wait. */
    private static Duration within(Duration requestTimeout, Duration atMost) {
        Duration longest = atMost.compareTo(REQUEST_MIN) < 0 ? REQUEST_MIN : atMost;
        return requestTimeout.compareTo(longest) < 0 ? requestTimeout : longest;
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        ClusterDescription shown = wait == null ? cluster.admin().describeCluster() : wait.await(cluster.admin());
        printer().show(ClusterViews.CLUSTER, shown);
        return ExitCode.OK;
    }
}
