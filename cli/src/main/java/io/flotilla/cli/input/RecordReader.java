package io.flotilla.cli.input;

import io.flotilla.cli.input.InputNotes.Anomaly;
import io.flotilla.cli.output.Escaping;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads records from lines.
 *
 * <p>Threading: confined to one thread.
 */
public final class RecordReader {
    /** Longest line, in bytes: a broker's hard limit for a batch. Topics may allow less. */
    private static final int LINE_BYTES_MAX = 16 << 20;

    /** JSON can write a byte as an escape of six characters. */
    private static final int JSON_LINE_BYTES_MAX = 6 * LINE_BYTES_MAX;

    private static final Anomaly EXPORTED = new Anomaly(
            "looks like output of `flotilla consume -o jsonl` or `kcat -J`, and becomes a value as it is: --input-format jsonl restores the records instead",
            "that look like exported records");
    private static final Anomaly BLANK_AROUND_KEY = new Anomaly(
            "has a space before or after its key, which is kept and makes it a different key",
            "with a space around the key");
    private static final Anomaly QUOTED = new Anomaly(
            "has quotes as spreadsheets save them, which are kept: --unquote removes them",
            "with a spreadsheet's quotes");

    private final Options options;
    private final InputNotes notes;
    private final InputLines lines;
    private final CellReader cells;
    private final Anomaly withoutKey;
    private long lineNumber;

    /**
     * How lines become records.
     *
     * @param key          the key of all records; null for no key, or if a separator is given
     * @param separator    separates key and value in a line; null if the whole line is the value
     * @param requiresKey  whether a line without the separator is an error instead of a value without a key
     * @param unquotes     whether to remove spreadsheet quotes
     * @param linesSkipped the number of lines to skip at the start
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Options(
            InputEncoding encoding,
            byte @Nullable [] key,
            @Nullable KeySeparator separator,
            boolean requiresKey,
            boolean unquotes,
            long linesSkipped,
            InputFormat format) {}

    private RecordReader(Options options, InputNotes notes, InputLines lines) {
        this.options = options;
        this.notes = notes;
        this.lines = lines;
        this.cells = new CellReader(lines, options.separator(), LINE_BYTES_MAX);
        this.withoutKey = new Anomaly(
                "has no '" + options.separator()
                        + "' and becomes a record without a key; --require-key refuses such lines",
                "without a key");
    }

    /**
     * Opens the reader, blocking until the first byte of the input arrives.
     *
     * @param in the caller closes it
     * @throws UnreadableInput if the input's encoding contradicts the options
     */
    public static RecordReader open(InputStream in, Options options, InputNotes notes) throws IOException {
        int lineBytesMax = options.format().isJson() ? JSON_LINE_BYTES_MAX : LINE_BYTES_MAX;
        RecordReader reader =
                new RecordReader(options, notes, InputLines.open(in, options.encoding(), lineBytesMax, notes));
        reader.lines.skip(options.linesSkipped());
        return reader;
    }

    /**
     * Returns the next record, or null at the end of the input.
     *
     * @throws UnreadableInput if the next line cannot be converted to a record
     */
    public @Nullable RecordLine next() throws IOException {
        if (options.format().isJson()) {
            return json();
        }
        lineNumber = lines.lineNumber() + 1;
        RecordLine record = options.unquotes() ? unquoted() : plain();
        if (record != null && options.separator() != null) {
            checkKey(record.key());
        } else if (record != null && record.value() != null && record.value().length == 0) {
            notes.count("empty");
        }
        return record;
    }

    /** Returns the line on which the latest record begins, from 1. */
    public long lineNumber() {
        return lineNumber;
    }

    /** Whether bytes of another line are available without blocking. */
    public boolean hasNextWithoutWaiting() throws IOException {
        return lines.hasNextWithoutWaiting();
    }

    private @Nullable RecordLine json() throws IOException {
        for (byte[] line = lines.next(); line != null; line = lines.next()) {
            if (JsonDump.hasRecord(line)) {
                lineNumber = lines.lineNumber();
                return JsonRecord.parse(line, lineNumber, this::noteUnknownField);
            }
        }
        return null;
    }

    private void noteUnknownField(String name) {
        notes.count(
                new Anomaly(
                        "has the field \"" + Escaping.printable(name)
                                + "\", which is not part of a record and is ignored",
                        "unknown fields"),
                lines.lineNumber());
    }

    private @Nullable RecordLine plain() throws IOException {
        byte[] line = lines.next();
        if (line == null) {
            return null;
        }
        if (JsonDump.looksExported(line)) {
            notes.count(EXPORTED, lines.lineNumber());
        }
        KeySeparator separator = options.separator();
        if (separator == null) {
            checkQuotes(null, line);
            return new RecordLine(options.key(), line);
        }
        RecordLine record = RecordLine.parse(line, separator);
        checkQuotes(record.key(), Objects.requireNonNull(record.value()));
        return record;
    }

    /** The first cell is the key, the others are the value with the separators between them. */
    private @Nullable RecordLine unquoted() throws IOException {
        List<byte[]> row = cells.next();
        if (row == null) {
            return null;
        }
        KeySeparator separator = options.separator();
        if (separator == null || row.size() == 1) {
            return new RecordLine(options.key(), row.get(0));
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.writeBytes(row.get(1));
        for (byte[] cell : row.subList(2, row.size())) {
            value.writeBytes(separator.bytes());
            value.writeBytes(cell);
        }
        return new RecordLine(row.get(0), value.toByteArray());
    }

    /** A value in quotes may be JSON, but JSON does not double quotes. */
    private void checkQuotes(byte @Nullable [] key, byte[] value) {
        if (CellReader.quotesWithin(value) > 0 || (key != null && CellReader.quotesWithin(key) >= 0)) {
            notes.count(QUOTED, lines.lineNumber());
        }
    }

    private void checkKey(byte @Nullable [] key) {
        if (key == null) {
            if (options.requiresKey()) {
                throw new UnreadableInput(
                        "line " + lineNumber + " has no '" + options.separator()
                                + "', and --require-key asks for a key",
                        "correct the line, or --skip-lines if it precedes the data");
            }
            notes.count(withoutKey, lineNumber);
        } else if (key.length > 0 && (isBlank(key[0]) || isBlank(key[key.length - 1]))) {
            notes.count(BLANK_AROUND_KEY, lineNumber);
        }
    }

    private static boolean isBlank(byte character) {
        return character == ' ' || character == '\t';
    }
}
