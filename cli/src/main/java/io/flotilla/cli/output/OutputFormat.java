package io.flotilla.cli.output;

import java.util.Locale;

/** The output formats that every command supports. */
public enum OutputFormat {
    /** Aligned columns for people; may change from version to version. */
    TABLE,
    /** One JSON document with {@code apiVersion} and {@code kind}. */
    JSON,
    /** One JSON object per line, without an envelope. */
    JSONL,
    /** Names only, one per line. */
    NAME;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
