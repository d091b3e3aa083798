package io.flotilla.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.config.BrokerKeys;
import io.flotilla.broker.config.ConfigKey;
import io.flotilla.broker.config.ConfigSources;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.setting.TopicSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the operators' page of settings to the declarations in the code. */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("docs", "configuration.md");

    @Test
    void shouldListEverySettingAsTheBrokerKnowsIt() throws IOException {
        assertTable("## Settings", BrokerKeys.ALL.stream().map(ConfigurationPageTest::row));
    }

    @Test
    void shouldListEveryTopicSettingThatHasAnEffect() throws IOException {
        assertTable(
                "## Settings of a topic",
                TopicConfig.all().filter(TopicSetting::hasEffect).map(ConfigurationPageTest::row));
    }

    @Test
    void shouldStartWithoutAWordAboutTheOtherVariablesOfTheEnvironment() throws IOException {
        Map<String, String> documented = Pattern.compile("(?m)^\\| `(FLOTILLA_[A-Z_]+)`|, `(FLOTILLA_[A-Z_]+)` \\|")
                .matcher(Files.readString(Path.of("docs", "cli.md")))
                .results()
                .map(row -> row.group(1) == null ? row.group(2) : row.group(1))
                .collect(Collectors.toMap(variable -> variable, variable -> "x"));

        assertThat(documented).containsKeys("FLOTILLA_BOOTSTRAP", "FLOTILLA_HEAP", "FLOTILLA_DIRECT_MEMORY");
        assertThat(ConfigSources.load(
                                Optional.empty(),
                                documented,
                                Map.of(
                                        "node.id", "1",
                                        "data.dir", "/srv/flotilla",
                                        "listeners", "GRPC://h:1,INTERNAL://h:2",
                                        "cluster.seeds", "1@h:1"))
                        .warnings())
                .isEmpty();
    }

    private static void assertTable(String heading, Stream<String> rows) throws IOException {
        String table = Files.readString(PAGE)
                .lines()
                .dropWhile(line -> !line.equals(heading))
                .dropWhile(line -> !line.startsWith("| `"))
                .takeWhile(line -> line.startsWith("|"))
                .collect(Collectors.joining("\n"));

        assertThat(table)
                .as("copy the expected rows into deploy/docs/configuration.md")
                .isEqualTo(rows.collect(Collectors.joining("\n")));
    }

    private static String row(TopicSetting setting) {
        String byDefault =
                setting.inBrokerFile() ? "`" + setting.brokerName().orElseThrow() + "`" : setting.defaultValue();
        return "| `" + setting.key() + "` | " + setting.values().description() + " | " + byDefault + " | "
                + setting.description() + " |";
    }

    private static String row(ConfigKey key) {
        return "| " + String.join(" | ", List.of(name(key), values(key), defaultOf(key), key.doc())) + " |";
    }

    private static String name(ConfigKey key) {
        String aliases = key.aliases().stream().map(alias -> "`" + alias + "`").collect(Collectors.joining(", "));
        return "`" + key.name() + "`" + (aliases.isEmpty() ? "" : " (also " + aliases + ")");
    }

    private static String values(ConfigKey key) {
        return switch (key.type()) {
            case INTEGER -> key.min() + " to " + key.max();
            case TEXT -> "text";
            case DIRECTORY -> "directory";
            case FILE -> "file";
        };
    }

    private static String defaultOf(ConfigKey key) {
        String value = key.defaultValue();
        if (value == null) {
            return "required";
        }
        return value.isEmpty() ? "" : "`" + value + "`";
    }
}
