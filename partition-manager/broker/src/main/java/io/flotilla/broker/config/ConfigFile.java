package io.flotilla.broker.config;

import io.flotilla.broker.config.RawSetting.Source;
import io.flotilla.broker.config.file.FileErrors;
import io.flotilla.protocol.text.SettingsFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a broker's configuration file, and reports each problem with its line. */
final class ConfigFile {
    private static final int BYTES_MAX = 1 << 20;

    /** An unescaped backslash before a character that has no escape sequence. Parsing would drop it silently. */
    private static final Pattern LOST_BACKSLASH =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*(\\\\[^\\\\tnrfu=:#! \"'\\r\\n])");

    private static final String BACKSLASH_REMEDY = "write / in a path, and \\\\ for a backslash";

    private final Path file;
    private final List<ConfigProblem> problems;
    private final List<RawSetting> settings = new ArrayList<>();

    private ConfigFile(Path file, List<ConfigProblem> problems) {
        this.file = file;
        this.problems = problems;
    }

    /**
     * Returns the settings in file order.
     *
     * @param problems receives the problems of lines that are not settings
     * @throws ConfigException if the file cannot be read
     */
    static List<RawSetting> read(Path file, List<ConfigProblem> problems) {
        ConfigFile read = new ConfigFile(file, problems);
        SettingsFile.lines(bytes(file), SettingsFile.Backslash.ESCAPE).forEach(read::add);
        return read.settings;
    }

    private static byte[] bytes(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IOException("it is too large for a configuration file");
            }
            return bytes;
        } catch (IOException unreadable) {
            String reason = Files.isDirectory(file) ? "it is a directory" : FileErrors.describe(unreadable);
            throw new ConfigException(
                    new ConfigProblem(
                            "cannot read configuration file " + file.toAbsolutePath() + ": " + reason,
                            "check the path after --config, and the file's permissions"),
                    unreadable);
        }
    }

    private void add(SettingsFile.Line line) {
        String origin = "file " + file + ", line " + line.number();
        SettingsFile.Entry entry;
        try {
            entry = line.entry();
        } catch (IllegalArgumentException malformed) {
            problems.add(new ConfigProblem(
                    "'" + line.text() + "' (" + origin + ") has a \\u without four hexadecimal digits after it",
                    BACKSLASH_REMEDY));
            return;
        }
        if (line.hasSeparator() || BrokerKeys.BY_NAME.containsKey(entry.name())) {
            settings.add(new RawSetting(entry.name(), entry.value(), Source.FILE, origin, fault(line)));
        } else if (!entry.name().isEmpty()) {
            problems.add(new ConfigProblem(
                    "'" + line.text() + "' (" + origin + ") is not a setting",
                    "write name=value, or # before a comment"));
        }
    }

    private static Optional<ConfigProblem> fault(SettingsFile.Line line) {
        if (!line.isUtf8()) {
            return Optional.of(new ConfigProblem("its line is not written in UTF-8", "save the file as UTF-8"));
        }
        Matcher lost = LOST_BACKSLASH.matcher(line.text());
        return lost.find()
                ? Optional.of(new ConfigProblem(
                        "the backslash of '" + lost.group(1) + "' would be dropped", BACKSLASH_REMEDY))
                : Optional.empty();
    }
}
