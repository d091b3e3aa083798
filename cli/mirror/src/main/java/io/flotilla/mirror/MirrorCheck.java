package io.flotilla.mirror;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.Escaping;
import io.flotilla.cli.output.OutputFormat;
import io.flotilla.cli.output.View;
import io.flotilla.mirror.source.SourceCluster;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "check",
        description =
                "Show what a mirror could not carry over, without changing anything. Exits with 1 if there is an error.",
        footerHeading = "%nExamples:%n",
        footer = "  flotilla mirror check --from kafka-1:9092")
final class MirrorCheck extends SourceCommand {
    private static final View<Preflight.Finding> FINDING = View.plain(
            "MirrorFinding",
            finding -> Escaping.printable(finding.text()),
            finding -> new TreeMap<>(Map.of("level", levelOf(finding), "text", finding.text())),
            List.of(
                    Column.text("LEVEL", MirrorCheck::levelOf),
                    Column.text("FINDING", finding -> Escaping.printable(finding.text()))));

    @Mixin
    private SelectionOptions selection;

    MirrorCheck(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "check the source";
    }

    @Override
    protected ExitCode run(SourceCluster source, ClusterClient target) {
        List<String> names =
                source.topicNames().stream().filter(selection.topics()::selects).toList();
        List<Preflight.Finding> findings = new Preflight(source, target, selection).run(names);
        if (!findings.isEmpty() || format() != OutputFormat.TABLE) {
            printer().list(FINDING, findings);
        }
        note("checked " + names.size() + " topics" + (findings.isEmpty() ? "; everything can be carried over" : ""));
        return findings.stream().anyMatch(finding -> finding.level() == Preflight.Level.ERROR)
                ? ExitCode.FAILED
                : ExitCode.OK;
    }

    private static String levelOf(Preflight.Finding finding) {
        return finding.level().name().toLowerCase(Locale.ROOT);
    }
}
