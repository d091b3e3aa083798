package io.flotilla.cli.broker;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "log-level",
        description = "List the log levels of a broker, or change them until it restarts.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla broker log-level 2",
            "  flotilla broker log-level 2 --set io.flotilla.broker.group=debug",
            "  flotilla broker log-level 2 --unset io.flotilla.broker.group"
        })
final class BrokerLogLevel extends ClusterCommand {
    private static final View<Map.Entry<String, String>> VIEW = View.plain(
            "LogLevel",
            Map.Entry::getKey,
            BrokerLogLevel::fields,
            List.of(Column.text("LOGGER", Map.Entry::getKey), Column.text("LEVEL", Map.Entry::getValue)));

    @Parameters(paramLabel = "ID", description = "The broker id; see `flotilla broker list`.")
    private int brokerId;

    @Option(
            names = "--set",
            paramLabel = "LOGGER=LEVEL",
            description =
                    "Give root, a package or a class the level error, warn, info, debug or trace; may be repeated.")
    private Map<String, String> set = new LinkedHashMap<>();

    @Option(
            names = "--unset",
            paramLabel = "LOGGER",
            description = "Let this logger take its parent's level again; may be repeated.")
    private List<String> unset = new ArrayList<>();

    BrokerLogLevel(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    private static Map<String, Object> fields(Map.Entry<String, String> logger) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("logger", logger.getKey());
        fields.put("level", logger.getValue());
        return fields;
    }

    @Override
    public String task() {
        return (onlyLists() ? "list" : "change") + " the log levels of broker " + brokerId;
    }

    private boolean onlyLists() {
        return set.isEmpty() && unset.isEmpty();
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        Map<String, String> wanted = new LinkedHashMap<>(set);
        wanted.replaceAll((logger, level) -> level.toUpperCase(Locale.ROOT));
        Map<String, String> levels = onlyLists()
                ? cluster.admin().logLevels(brokerId)
                : cluster.admin().alterLogLevels(brokerId, wanted, unset);
        printer()
                .list(
                        VIEW,
                        levels.entrySet().stream()
                                .filter(logger -> onlyLists()
                                        || set.containsKey(logger.getKey())
                                        || unset.contains(logger.getKey()))
                                .toList());
        return ExitCode.OK;
    }
}
