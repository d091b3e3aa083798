package io.flotilla.cli.cluster;

import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.command.ProgressPoller;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.Admin;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.ClusterDescription;
import io.flotilla.protocol.error.LogException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Waits until the cluster is healthy, even if no broker is reachable yet, and reports the remaining problems on stderr.
 */
final class HealthWaiter {
    /** Each poll describes all partitions and asks every broker for all its replicas, so polls are infrequent. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ProgressPoller poller;
    private final Duration atMost;

    HealthWaiter(PrintStream err, Duration atMost) {
        this.poller = new ProgressPoller(err, "the cluster", atMost, POLL_INTERVAL);
        this.atMost = atMost;
    }

    /**
     * Connects as soon as a broker is reachable.
     *
     * @throws CommandFailed if none is reachable before the timeout
     */
    ClusterClient connect(ClusterClient.Connector connector, ClientSettings settings) {
        while (true) {
            try {
                return connector.connect(settings);
            } catch (CommandFailed unreachable) {
                if (unreachable.failure().exitCode() == ExitCode.USAGE) {
                    throw unreachable;
                }
                poller.report("not healthy: " + unreachable.failure().why());
                if (!poller.awaitNextPoll()) {
                    throw timedOut(unreachable.failure().why());
                }
            }
        }
    }

    /**
     * Returns the cluster's description once it is healthy.
     *
     * @throws CommandFailed if it is still unhealthy after the timeout
     */
    ClusterDescription await(Admin admin) {
        while (true) {
            List<String> problems = new ArrayList<>();
            try {
                ClusterDescription cluster = admin.describeCluster();
                List<BrokerReport> reports = reports(admin, cluster);
                problems.addAll(ClusterHealth.alarms(reports));
                List<BrokerStatus> statuses =
                        reports.stream().map(BrokerReport::status).toList();
                problems.addAll(new ClusterHealth(cluster, admin.describeTopics(List.of()), statuses).problems());
                if (problems.isEmpty()) {
                    return cluster;
                }
            } catch (LogException failure) {
                rethrowIfUnauthorized(failure);
                problems.add(String.valueOf(failure.getMessage()));
            }
            String remaining = String.join("; ", problems);
            poller.report("not healthy: " + remaining);
            if (!poller.awaitNextPoll()) {
                throw timedOut(remaining);
            }
        }
    }

    /**
     * Returns the report of each broker that responds. A fenced one may know why it is fenced, but may also take a whole
     * timeout, so only the one that was fenced last is asked.
     */
    private static List<BrokerReport> reports(Admin admin, ClusterDescription cluster) {
        Optional<Instant> lastFence = cluster.brokers().stream()
                .flatMap(broker -> broker.availability().fencedSince().stream())
                .max(Instant::compareTo);
        return cluster.brokers().stream()
                .filter(broker -> broker.availability().fencedSince().isEmpty()
                        || broker.availability().fencedSince().equals(lastFence))
                .flatMap(broker -> report(admin, broker).stream())
                .toList();
    }

    private static Optional<BrokerReport> report(Admin admin, BrokerDescription broker) {
        try {
            return Optional.of(admin.brokerReport(broker.address(), /* withStatistics= */ false));
        } catch (LogException failure) {
            rethrowIfUnauthorized(failure);
            return Optional.empty();
        }
    }

    /** Retrying cannot fix an authentication or authorization failure. */
    private static void rethrowIfUnauthorized(LogException failure) {
        if (ExitCode.of(failure) == ExitCode.NOT_AUTHORIZED) {
            throw failure;
        }
    }

    private CommandFailed timedOut(String remaining) {
        return new CommandFailed(new Failure(
                "the cluster is not healthy after " + atMost.toMillis() + " ms",
                remaining,
                "`flotilla broker list` and `flotilla topic show NAME` show details;"
                        + " wait longer with --wait healthy=10m",
                ExitCode.TIMEOUT));
    }

    /**
     * The value of {@code --wait}.
     *
     * @param atMost the timeout; null if the command line gives none
     */
    record Goal(@Nullable Duration atMost) {}

    /** Parses {@code healthy}, {@code healthy=10m}, or just {@code 10m} as in other commands' {@code --wait}. */
    static final class Converter implements ITypeConverter<Goal> {
        private static final String HEALTHY = "healthy";

        @Override
        public Goal convert(String text) {
            String lower = text.strip().toLowerCase(Locale.ROOT);
            if (lower.equals(HEALTHY)) {
                return new Goal(null);
            }
            String duration = lower.startsWith(HEALTHY + "=") ? text.strip().substring(HEALTHY.length() + 1) : text;
            try {
                return new Goal(new WaitTime.Converter().convert(duration).duration());
            } catch (TypeConversionException unclear) {
                throw new TypeConversionException(unclear.getMessage() + "; --wait accepts 'healthy' or 'healthy=10m'");
            }
        }
    }
}
