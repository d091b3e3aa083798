package io.flotilla.cli.input;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Heuristics that decide from a line's bytes whether it is text, and in which encoding. */
final class TextDetection {
    /** Two characters: anything shorter could be a small binary number. */
    private static final int WIDE_BYTES_MIN = 4;

    private TextDetection() {}

    static boolean isUtf8(byte[] line) {
        return isAscii(line) || Arrays.equals(line, new String(line, UTF_8).getBytes(UTF_8));
    }

    /** Whether there are control characters other than tabs and carriage returns, as binary data has. */
    static boolean hasControls(byte[] line) {
        for (byte each : line) {
            if ((each >= 0 && each < ' ' && each != '\t' && each != '\r') || each == 0x7f) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the UTF-16 variant in which the line is Western text with every other byte 0, or null if there is none.
     */
    static @Nullable Charset wideEncodingOf(byte[] line) {
        if (line.length < WIDE_BYTES_MIN) {
            return null;
        }
        if (hasZerosOnlyAt(1, line)) {
            return UTF_16LE;
        }
        return hasZerosOnlyAt(0, line) ? UTF_16BE : null;
    }

    /** Whether a byte is 0 exactly where its index modulo 2 equals the remainder. */
    private static boolean hasZerosOnlyAt(int remainder, byte[] line) {
        for (int i = 0; i < line.length; i++) {
            if ((line[i] == 0) != (i % 2 == remainder)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAscii(byte[] line) {
        for (byte each : line) {
            if (each < 0) {
                return false;
            }
        }
        return true;
    }
}
