package io.flotilla.cli.input;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of bytes at line feeds. Bytes are kept as they are, so that what was produced line by line comes back
 * byte for byte; a last line without a line feed counts, and an empty line is an empty array.
 */
final class LineReader {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final InputStream in;
    private final int lineBytesMax;
    private byte[] buffer = new byte[BUFFER_BYTES];
    private byte lineEnd = '\n';
    private int start;
    private int end;
    private long linesRead;
    private boolean lineFeedRead;

    /** A terminal reports end of input only once. */
    private boolean exhausted;

    /**
     * @param in           the caller keeps it and closes it
     * @param lineBytesMax longest line accepted, in bytes without its line feed
     */
    LineReader(InputStream in, int lineBytesMax) {
        this.in = in;
        this.lineBytesMax = lineBytesMax;
    }

    /**
     * Splits at carriage returns instead if the input is text that has them, and has no line feed within the length of the
     * longest line. Call it before the first line; it waits for that line.
     *
     * @return whether carriage returns end the lines
     */
    boolean detectCarriageReturns() throws IOException {
        try {
            for (int count = 0; count >= 0 && end <= lineBytesMax; ) {
                if (end == buffer.length) {
                    buffer = Arrays.copyOf(buffer, Math.min(2 * end, lineBytesMax + 1));
                }
                int searched = end;
                count = in.read(buffer, end, buffer.length - end);
                end += Math.max(0, count);
                exhausted = count < 0;
                if (indexOf((byte) '\n', searched) >= 0) {
                    return false;
                }
            }
        } catch (CharacterCodingException malformed) {
            // The stream throws it again when its line is read, and the number of that line is known.
        }
        if (indexOf((byte) '\r', 0) >= 0 && !TextDetection.hasControls(Arrays.copyOf(buffer, end))) {
            lineEnd = '\r';
        }
        return lineEnd == '\r';
    }

    /**
     * Reads the next line, null at the end.
     *
     * @throws UnreadableInput if the line is longer than the limit
     */
    byte @Nullable [] next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        boolean any = false;
        lineFeedRead = false;
        while (start < end || fill()) {
            any = true;
            int feed = indexOf(lineEnd, start);
            int stop = feed < 0 ? end : feed;
            append(line, stop);
            start = feed < 0 ? end : feed + 1;
            if (feed >= 0) {
                lineFeedRead = true;
                break;
            }
        }
        if (!any) {
            return null;
        }
        linesRead++;
        return line.toByteArray();
    }

    /** Number of the line that was read last, from 1. */
    long lineNumber() {
        return linesRead;
    }

    /** Whether the last line read ended with a line feed rather than at the end of the input. */
    boolean endedByLineFeed() {
        return lineFeedRead;
    }

    /** Whether bytes of another line are available without blocking. */
    boolean hasNextWithoutWaiting() throws IOException {
        return start < end || in.available() > 0;
    }

    private void append(ByteArrayOutputStream line, int stop) {
        if (line.size() + (stop - start) > lineBytesMax) {
            throw new UnreadableInput(
                    "line " + (linesRead + 1) + " is longer than " + lineBytesMax + " bytes",
                    "split the line: a record is at most 16 MiB");
        }
        line.write(buffer, start, stop - start);
    }

    private int indexOf(byte wanted, int from) {
        for (int i = from; i < end; i++) {
            if (buffer[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    private boolean fill() throws IOException {
        start = 0;
        end = exhausted ? 0 : Math.max(0, in.read(buffer));
        exhausted = end == 0;
        return end > 0;
    }
}
