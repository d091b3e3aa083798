package io.flotilla.cli.input;

import io.flotilla.cli.input.InputNotes.Anomaly;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The lines of the input, as bytes. Lines are unchanged except for what is detected at the very start of the input: a
 * byte order mark is dropped, and UTF-16 that has one is converted to UTF-8; if the first line is text that ends in CR
 * LF, every trailing CR is removed; and text without any LF is split at CR. The same input therefore always yields the
 * same lines, however its bytes arrive.
 */
final class InputLines {
    private static final String KEEP = "--encoding bytes keeps every byte";
    private static final String SPLIT = "if carriage returns end lines, put `tr '\\r' '\\n'` in front";

    private static final Anomaly NOT_UTF_8 = new Anomaly(
            "is not UTF-8 and stays as it is: name the encoding of text, such as --encoding windows-1252, or bytes",
            "not UTF-8");
    private static final Anomaly CARRIAGE_RETURN_AT_END = new Anomaly(
            "ends in a carriage return, which is kept, because the first line is not text that ends in one:"
                    + " --encoding utf-8 leaves them out",
            "with a carriage return at the end");

    private final LineReader lines;
    private final InputNotes notes;
    private final boolean bytes;
    private final @Nullable Charset convertedFrom;
    private boolean begun;
    private boolean windowsLineEnds;

    private InputLines(LineReader lines, InputNotes notes, boolean bytes, @Nullable Charset convertedFrom) {
        this.lines = lines;
        this.notes = notes;
        this.bytes = bytes;
        this.convertedFrom = convertedFrom;
    }

    /**
     * Reads the byte order mark, if any, and therefore blocks until the first byte arrives.
     *
     * @param in           the caller closes it
     * @param lineBytesMax the maximum length of a line, in bytes after conversion
     * @throws UnreadableInput if the mark contradicts the given encoding
     */
    static InputLines open(InputStream in, InputEncoding encoding, int lineBytesMax, InputNotes notes)
            throws IOException {
        if (encoding.isBytes()) {
            return new InputLines(new LineReader(in, lineBytesMax), notes, true, null);
        }
        PushbackInputStream behindMark = new PushbackInputStream(in, ByteOrderMark.BYTES_MAX);
        ByteOrderMark mark = ByteOrderMark.skip(behindMark);
        Optional<Charset> from = encoding.convertedFrom(mark);
        if (mark != null) {
            notes.report("the input begins with the byte order mark of " + mark.charset()
                    + ", which is not part of a record; " + KEEP);
        }
        InputStream text = from.isEmpty() ? behindMark : new TranscodingInputStream(behindMark, from.get());
        return new InputLines(new LineReader(text, lineBytesMax), notes, false, from.orElse(null));
    }

    /**
     * Returns the next line, or null at the end of the input.
     *
     * @throws UnreadableInput if the line is too long, is malformed in the given encoding, or needs an explicit
     *     encoding
     */
    byte @Nullable [] next() throws IOException {
        if (!bytes && !begun && lines.detectCarriageReturns()) {
            notes.report("lines end in CR, as classic Mac OS saves them: each becomes a record; " + KEEP);
        }
        begun = true;
        byte[] line = read();
        if (line == null || bytes) {
            return line;
        }
        boolean utf8 = convertedFrom != null || TextDetection.isUtf8(line);
        if (lines.lineNumber() == 1) {
            inspectFirstLine(line, utf8);
        }
        boolean returnAtEnd = line.length > 0 && line[line.length - 1] == '\r';
        if (!utf8) {
            notes.count(NOT_UTF_8, lineNumber());
        } else if (returnAtEnd && !windowsLineEnds && lines.endedByLineFeed()) {
            notes.count(CARRIAGE_RETURN_AT_END, lineNumber());
        }
        return returnAtEnd && windowsLineEnds ? Arrays.copyOf(line, line.length - 1) : line;
    }

    /**
     * Skips lines at the start of the input.
     *
     * @throws UnreadableInput if a skipped line may really be several lines, whose records would be lost
     */
    void skip(long count) throws IOException {
        for (long skipped = 0; skipped < count; skipped++) {
            byte[] line = next();
            if (line == null) {
                notes.report("--skip-lines " + count + " leaves out the whole input, which has " + skipped + " lines");
                return;
            }
            if (!bytes && !TextDetection.hasControls(line) && hasInnerCarriageReturn(line)) {
                throw new UnreadableInput(
                        "line " + lineNumber() + " has a carriage return within it, so --skip-lines may drop records",
                        SPLIT + "; with --encoding bytes only line feeds end lines");
            }
        }
    }

    private static boolean hasInnerCarriageReturn(byte[] line) {
        return new String(line, StandardCharsets.ISO_8859_1).stripTrailing().indexOf('\r') >= 0;
    }

    /** Number of the line that was read last, from 1. */
    long lineNumber() {
        return lines.lineNumber();
    }

    /** Whether bytes of another line are available without blocking. */
    boolean hasNextWithoutWaiting() throws IOException {
        return lines.hasNextWithoutWaiting();
    }

    private byte @Nullable [] read() throws IOException {
        try {
            return lines.next();
        } catch (CharacterCodingException malformed) {
            throw new UnreadableInput(
                    "line " + (lineNumber() + 1) + " is not " + convertedFrom,
                    "name the encoding that the text is in, such as --encoding windows-1252; " + KEEP);
        }
    }

    /** Detects the line ending, and rejects UTF-16 without a byte order mark, which would produce garbled records. */
    private void inspectFirstLine(byte[] line, boolean utf8) {
        Charset wide = TextDetection.wideEncodingOf(line);
        if (convertedFrom == null && wide != null) {
            throw new UnreadableInput(
                    "the input looks like " + wide + " text, but has no byte order mark that says so",
                    "pass --encoding " + wide + "; " + KEEP);
        }
        boolean text = utf8 && !TextDetection.hasControls(line);
        int firstReturn = new String(line, StandardCharsets.ISO_8859_1).indexOf('\r');
        if (text && hasInnerCarriageReturn(line)) {
            notes.report(
                    "line 1 has a carriage return within it and ends in a line feed, so it is one record: " + SPLIT);
        }
        if (convertedFrom != null) {
            windowsLineEnds = true;
        } else if (text && firstReturn >= 0 && firstReturn == line.length - 1) {
            windowsLineEnds = true;
            notes.report("lines end in CR LF, as Windows saves them: records do not get the CR; " + KEEP);
        }
    }
}
