package io.flotilla.cli.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** The separator between the key and the value in a line: one or more bytes. */
public final class KeySeparator {
    private final String typed;
    private final byte[] bytes;

    private KeySeparator(String typed, byte[] bytes) {
        this.typed = typed;
        this.bytes = bytes;
    }

    /**
     * Parses the separator. {@code \t}, {@code \r}, {@code \0} and {@code \\} are escapes, as in the format of
     * {@code consume}; any other backslash is literal.
     *
     * @throws IllegalArgumentException if it is empty, or contains a line feed and so cannot occur in a line
     */
    public static KeySeparator parse(String typed) {
        if (typed.isEmpty()) {
            throw new IllegalArgumentException("--key-separator is empty");
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < typed.length(); i++) {
            char c = typed.charAt(i);
            int escape = c == '\\' && i + 1 < typed.length() ? "trn0\\".indexOf(typed.charAt(i + 1)) : -1;
            text.append(escape < 0 ? c : "\t\r\n\0\\".charAt(escape));
            i += escape < 0 ? 0 : 1;
        }
        if (text.indexOf("\n") >= 0) {
            throw new IllegalArgumentException(
                    "--key-separator contains a line feed, which cannot occur within a line");
        }
        return new KeySeparator(typed, text.toString().getBytes(UTF_8));
    }

    int length() {
        return bytes.length;
    }

    /** Returns the index of the first separator at or after {@code from}, or -1. */
    int indexIn(byte[] line, int from) {
        for (int i = from; i + bytes.length <= line.length; i++) {
            if (isAt(i, line)) {
                return i;
            }
        }
        return -1;
    }

    boolean isAt(int index, byte[] line) {
        int end = index + bytes.length;
        return end <= line.length && Arrays.equals(line, index, end, bytes, 0, bytes.length);
    }

    byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the separator as typed, with tabs escaped to make them visible. */
    @Override
    public String toString() {
        return typed.replace("\t", "\\t");
    }
}
