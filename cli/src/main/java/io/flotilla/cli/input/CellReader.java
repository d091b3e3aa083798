package io.flotilla.cli.input;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes the quotes that spreadsheets put around a cell that contains quotes, separators or line breaks (RFC 4180).
 * Inside them, a doubled quote stands for one quote. A cell that does not start with a quote is taken literally.
 */
final class CellReader {
    private static final char QUOTE = '"';

    private final InputLines lines;
    private final @Nullable KeySeparator separator;
    private final int rowBytesMax;

    /**
     * @param separator   the cell separator; null if each line is one cell
     * @param rowBytesMax the maximum total size of one row's lines, so that an unclosed quote does not consume the
     *     whole input
     */
    CellReader(InputLines lines, @Nullable KeySeparator separator, int rowBytesMax) {
        this.lines = lines;
        this.separator = separator;
        this.rowBytesMax = rowBytesMax;
    }

    /**
     * Reads the cells of one row, which spans several lines if a cell does. Returns at least one cell, or null at the
     * end of the input.
     *
     * @throws UnreadableInput if the quoting is malformed
     */
    @Nullable
    List<byte[]> next() throws IOException {
        byte[] line = lines.next();
        return line == null ? null : new Row(lines.lineNumber(), line).cells();
    }

    /** Returns the number of doubled quotes inside a quoted cell, or -1 if the cell is not quoted. */
    static int quotesWithin(byte[] cell) {
        int last = cell.length - 1;
        if (last < 1 || cell[0] != QUOTE || cell[last] != QUOTE) {
            return -1;
        }
        int doubled = 0;
        for (int i = 1; i < last; i++) {
            if (cell[i] == QUOTE) {
                if (i + 1 == last || cell[i + 1] != QUOTE) {
                    return -1;
                }
                doubled++;
                i++;
            }
        }
        return doubled;
    }

    private final class Row {
        private final long firstNumber;
        private final List<byte[]> cells = new ArrayList<>();
        private byte[] line;
        private long bytes;
        private int at;

        Row(long firstNumber, byte[] line) {
            this.firstNumber = firstNumber;
            this.line = line;
        }

        List<byte[]> cells() throws IOException {
            do {
                cells.add(at < line.length && line[at] == QUOTE ? quoted() : plain());
            } while (skipSeparator());
            return cells;
        }

        private byte[] plain() {
            int end = separator == null ? -1 : separator.indexIn(line, at);
            byte[] cell = Arrays.copyOfRange(line, at, end < 0 ? line.length : end);
            at += cell.length;
            return cell;
        }

        private byte[] quoted() throws IOException {
            ByteArrayOutputStream cell = new ByteArrayOutputStream();
            at++;
            while (true) {
                if (at == line.length) {
                    cell.write('\n');
                    readOn();
                } else if (line[at] != QUOTE) {
                    cell.write(line[at++]);
                } else if (at + 1 < line.length && line[at + 1] == QUOTE) {
                    cell.write(QUOTE);
                    at += 2;
                } else {
                    at++;
                    return cell.toByteArray();
                }
            }
        }

        private void readOn() throws IOException {
            bytes += line.length + 1L;
            byte[] more = bytes > rowBytesMax ? null : lines.next();
            if (more == null) {
                throw wrong("has an unclosed quote");
            }
            line = more;
            at = 0;
        }

        private boolean skipSeparator() {
            if (at == line.length) {
                return false;
            }
            if (separator == null || !separator.isAt(at, line)) {
                throw wrong("has text after a closing quote");
            }
            at += separator.length();
            return true;
        }

        private UnreadableInput wrong(String problem) {
            return new UnreadableInput(
                    "line " + firstNumber + " " + problem,
                    "correct the line, or leave --unquote out, which keeps quotes as they are");
        }
    }
}
