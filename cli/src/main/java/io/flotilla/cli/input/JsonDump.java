package io.flotilla.cli.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.regex.Pattern;

/** Recognizes the lines that {@code consume -o jsonl}, {@code consume -o json} and {@code kcat -J} print. */
final class JsonDump {
    private static final String POSITION = "\\{\"topic\":\"[^\"]+\",\"partition\":\\d+,\"offset\":\\d+,";
    private static final Pattern OF_CONSUME = Pattern.compile(POSITION + "\"timestamp\":\"");
    private static final Pattern OF_KCAT = Pattern.compile(POSITION + "\"tstype\":\"");

    /** The first and the last line of {@code consume -o json}. */
    private static final Pattern AROUND_RECORDS =
            Pattern.compile("\\{\"apiVersion\":\"[^\"]+\",\"kind\":\"RecordList\",\"items\":\\[|]}|");

    /** Enough for {@link #POSITION} and the next name, with the longest topic name. */
    private static final int PREFIX_BYTES = 350;

    private JsonDump() {}

    static boolean looksExported(byte[] line) {
        return beginsWith(line, OF_CONSUME) || isOfKcat(line);
    }

    static boolean isOfKcat(byte[] line) {
        return beginsWith(line, OF_KCAT);
    }

    /** Returns whether a line is neither blank nor part of the list around the records. */
    static boolean hasRecord(byte[] line) {
        return !AROUND_RECORDS.matcher(new String(line, ISO_8859_1).strip()).matches();
    }

    /** Returns the line without the comma that follows a record in a list. */
    static byte[] withoutComma(byte[] line) {
        return beginsWith(line, OF_CONSUME) && line[line.length - 1] == ','
                ? Arrays.copyOf(line, line.length - 1)
                : line;
    }

    private static boolean beginsWith(byte[] line, Pattern start) {
        return line.length > 0
                && line[0] == '{'
                && start.matcher(new String(line, 0, Math.min(line.length, PREFIX_BYTES), ISO_8859_1))
                        .lookingAt();
    }
}
