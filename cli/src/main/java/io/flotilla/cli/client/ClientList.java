package io.flotilla.cli.client;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.client.ClientViews.Connection;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.output.DurationFormat;
import io.flotilla.client.BrokerClients;
import io.flotilla.client.BrokerDescription;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description =
                "List the client connections on all brokers, with their users, software and traffic. Fails if any broker cannot report its connections.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla client list", "  flotilla client list --insecure --since 8d"})
final class ClientList extends ClusterCommand {

    @Option(
            names = "--insecure",
            description = "List only the connections that security=required would refuse. Exits with 6 if there are"
                    + " any.")
    private boolean insecure;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = WaitTime.Converter.class,
            description = "With --insecure, also list connections that closed within this period, such as 8d. Exits"
                    + " with 6 if a broker's history is shorter than the period.")
    private @Nullable WaitTime since;

    ClientList(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "list clients";
    }

    @Override
    protected void checkArguments() {
        if (since != null && !insecure) {
            throw usageError(
                    "brokers remember only closed connections that would be refused; add --insecure to --since");
        }
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        Duration period = since == null ? Duration.ZERO : since.duration();
        Map<Integer, BrokerClients> reports = new TreeMap<>();
        Map<Integer, LogException> failures = new TreeMap<>();
        for (BrokerDescription broker : cluster.admin().describeCluster().brokers()) {
            try {
                reports.put(
                        broker.brokerId(),
                        insecure
                                ? cluster.access().insecureClients(broker.address(), period)
                                : cluster.access().clients(broker.address()));
            } catch (LogException failure) {
                failures.put(broker.brokerId(), failure);
            }
        }
        int listed = print(reports);
        requireAllBrokers(failures);
        if (insecure) {
            requireAllClear(listed, reports, period);
        }
        return ExitCode.OK;
    }

    private int print(Map<Integer, BrokerClients> reports) {
        List<Connection> connections = new ArrayList<>();
        reports.forEach((brokerId, report) -> {
            report.clients().forEach(client -> connections.add(new Connection(brokerId, client)));
            if (report.omitted() > 0) {
                note("broker " + brokerId + " has " + report.omitted() + " more, which are not listed");
            }
        });
        printer().list(ClientViews.CONNECTION, connections);
        return connections.size();
    }

    private void requireAllBrokers(Map<Integer, LogException> failures) {
        if (failures.isEmpty()) {
            return;
        }
        Failure first = Failure.of(task(), failures.values().iterator().next());
        throw new CommandFailed(new Failure(
                "the list is incomplete: the clients of brokers " + failures.keySet() + " are unknown",
                failures.entrySet().stream()
                        .map(failure -> "broker " + failure.getKey() + ": "
                                + Failure.of(task(), failure.getValue()).why())
                        .collect(Collectors.joining("; ")),
                first.exitCode() == ExitCode.NOT_AUTHORIZED
                        ? first.remedy()
                        : "every broker must run, with release 0.3.0 or later"
                                + (insecure ? " and security=optional or required" : ""),
                first.exitCode()));
    }

    private void requireAllClear(int listed, Map<Integer, BrokerClients> reports, Duration period) {
        if (listed > 0) {
            throw notClear(
                    "it would refuse the connections that are listed",
                    "give these clients TLS, a login and ACLs, or stop them; then run this again");
        }
        String tooShort = reports.entrySet().stream()
                .filter(report -> !report.getValue().securityRequired()
                        && report.getValue().observedFor().compareTo(period) < 0)
                .map(report -> "broker " + report.getKey() + " knows only the last "
                        + DurationFormat.text(report.getValue().observedFor()))
                .collect(Collectors.joining("; "));
        if (!tooShort.isEmpty()) {
            throw notClear(
                    "a client that connected earlier within --since could be missing: " + tooShort,
                    "run this again later; a broker's record starts again when it restarts or overflows");
        }
        note(
                period.isZero()
                        ? "no open connection would be refused; add --since to cover clients that connect only"
                                + " occasionally"
                        : "no connection of the last " + DurationFormat.text(period) + " would be refused");
    }

    private static CommandFailed notClear(String why, String remedy) {
        return new CommandFailed(
                new Failure("the cluster is not ready for security=required", why, remedy, ExitCode.CONFLICT));
    }
}
