package io.flotilla.mirror;

import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.mirror.source.SourceSettings;
import io.flotilla.protocol.text.SettingsFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads a file with settings of Kafka's client, such as the one that Kafka's tools take with {@code --command-config}. */
final class KafkaClientFile {
    private static final int BYTES_MAX = 1 << 20;

    private KafkaClientFile() {}

    /** No error shows a line of the file, since it may have a password. */
    static Map<String, String> read(Path file) {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(BYTES_MAX + 1);
        } catch (IOException unreadable) {
            throw invalid(
                    file,
                    Files.exists(file) ? "it cannot be read: " + unreadable.getMessage() : "there is no such file");
        }
        if (content.length > BYTES_MAX) {
            throw invalid(file, "it is larger than 1 MiB");
        }
        Map<String, String> settings = new HashMap<>();
        for (SettingsFile.Line line : SettingsFile.lines(content, SettingsFile.Backslash.ESCAPE)) {
            if (!line.isUtf8() || !line.hasSeparator()) {
                throw invalid(
                        file,
                        "line " + line.number()
                                + (line.isUtf8() ? " is not NAME=VALUE" : " is neither UTF-8 nor UTF-16"));
            }
            try {
                SettingsFile.Entry entry = line.entry();
                settings.put(
                        SourceSettings.canonicalName(entry.name()),
                        entry.value().strip());
            } catch (IllegalArgumentException malformed) {
                throw invalid(
                        file, "line " + line.number() + " has a malformed Unicode escape; write a backslash as two");
            }
        }
        return settings;
    }

    private static CommandFailed invalid(Path file, String why) {
        return new CommandFailed(
                new Failure("cannot use " + file, why, "give a file of settings of Kafka's client", ExitCode.USAGE));
    }
}
