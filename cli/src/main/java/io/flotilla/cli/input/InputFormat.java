package io.flotilla.cli.input;

import java.util.Locale;

/** What a line of input is. */
public enum InputFormat {
    /** The value of a record, or a key and a value. */
    LINES,
    /** A JSON object, as {@code consume -o jsonl} prints it. */
    JSONL;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
