package io.flotilla.cli.topic;

import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that set a topic's configuration. */
final class TopicConfigOptions {

    @Option(
            names = {"-c", "--set"},
            paramLabel = "KEY=VALUE",
            description = "A topic setting, such as retention.ms=7d or segment.bytes=64MiB; may be repeated.")
    private Map<String, String> set = new LinkedHashMap<>();

    /** Hidden from help, because {@code --config} names a file in other commands. */
    @Option(names = "--config", hidden = true, paramLabel = "KEY=VALUE", description = "The same as --set.")
    private Map<String, String> config = new LinkedHashMap<>();

    /** Returns the settings by name, unparsed: the broker validates them. */
    Map<String, String> byName() {
        Map<String, String> all = new LinkedHashMap<>(config);
        all.putAll(set);
        return all;
    }
}
