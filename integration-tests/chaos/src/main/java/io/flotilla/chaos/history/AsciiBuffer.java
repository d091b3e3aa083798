package io.flotilla.chaos.history;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Buffers JSON as ASCII until it is drained. It escapes the other characters, which Gson leaves as they are, so that a
 * line cannot control a terminal. Unlike the JDK's writers, it takes no lock for each write.
 */
final class AsciiBuffer extends Writer {
    private static final int CAPACITY_AT_FIRST = 1 << 16;
    private static final char DELETE = 0x7f;

    private byte[] bytes = new byte[CAPACITY_AT_FIRST];
    private int size;

    @Override
    public void write(int character) {
        if (character >= DELETE) {
            write("\\u" + HexFormat.of().toHexDigits((char) character));
            return;
        }
        if (size == bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * size);
        }
        bytes[size++] = (byte) character;
    }

    @Override
    public void write(String text) {
        write(text, 0, text.length());
    }

    @Override
    public void write(String text, int from, int length) {
        for (int i = from; i < from + length; i++) {
            write(text.charAt(i));
        }
    }

    @Override
    public void write(char[] text, int from, int length) {
        write(new String(text, from, length));
    }

    int size() {
        return size;
    }

    void drainTo(OutputStream out) throws IOException {
        out.write(bytes, 0, size);
        size = 0;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
