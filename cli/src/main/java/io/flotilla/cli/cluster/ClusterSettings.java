package io.flotilla.cli.cluster;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.Escaping;
import io.flotilla.cli.output.View;
import io.flotilla.client.RuntimeSetting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(
        name = "settings",
        description = "List the settings that were changed at run time.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla cluster settings", "  flotilla cluster settings -o jsonl"})
final class ClusterSettings extends ClusterCommand {
    static final View<RuntimeSetting> VIEW = View.plain(
            "Setting",
            RuntimeSetting::name,
            ClusterSettings::fields,
            List.of(
                    Column.text(
                            "BROKER",
                            setting -> setting.brokerId().isPresent()
                                    ? Integer.toString(setting.brokerId().getAsInt())
                                    : "all"),
                    Column.text("SETTING", setting -> Escaping.printable(setting.name())),
                    Column.text("VALUE", setting -> Escaping.printable(setting.value()))));

    ClusterSettings(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @SuppressWarnings("NullAway") // the tree holds null for JSON's null
    private static Map<String, Object> fields(RuntimeSetting setting) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "brokerId",
                setting.brokerId().isPresent()
                        ? Integer.valueOf(setting.brokerId().getAsInt())
                        : null);
        fields.put("setting", setting.name());
        fields.put("value", setting.value());
        return fields;
    }

    @Override
    public String task() {
        return "list the cluster's settings";
    }

    @Override
    protected ExitCode run(ClusterClient cluster) {
        printer().list(VIEW, cluster.admin().settings());
        return ExitCode.OK;
    }
}
