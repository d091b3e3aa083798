package io.flotilla.cli.input;

import java.util.Locale;

/** What a line of input is. */
public enum InputFormat {
    /** The value of a record, or a key and a value. */
    LINES,
    /** A JSON object, as {@code consume -o jsonl} or {@code kcat -J} prints it. */
    JSONL,
    /** The same. {@code consume -o json} also prints one record on each line. */
    JSON;

    public boolean isJson() {
        return this != LINES;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
