package io.flotilla.cli.input;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that Windows writes at the start of a text file to identify its encoding. They are not part of the text.
 */
enum ByteOrderMark {
    UTF_8(StandardCharsets.UTF_8, "efbbbf"),
    UTF_32LE(Charset.forName("UTF-32LE"), "fffe0000"), // before UTF-16LE, whose mark it begins with
    UTF_32BE(Charset.forName("UTF-32BE"), "0000feff"),
    UTF_16LE(StandardCharsets.UTF_16LE, "fffe"),
    UTF_16BE(StandardCharsets.UTF_16BE, "feff");

    /** The length of the longest mark. The stream passed to {@link #skip} must be able to push back this many bytes. */
    static final int BYTES_MAX = 4;

    private final Charset charset;
    private final String hex;

    ByteOrderMark(Charset charset, String hex) {
        this.charset = charset;
        this.hex = hex;
    }

    Charset charset() {
        return charset;
    }

    /** Consumes the mark at the start of the input. If there is none, leaves the input unchanged and returns null. */
    static @Nullable ByteOrderMark skip(PushbackInputStream in) throws IOException {
        byte[] read = new byte[BYTES_MAX];
        int length = 0;
        while (couldGrow(hex(read, length))) { // never blocks for a byte that is not needed
            int next = in.read();
            if (next < 0) {
                break;
            }
            read[length++] = (byte) next;
        }
        for (ByteOrderMark mark : values()) {
            if (hex(read, length).startsWith(mark.hex)) {
                int own = mark.hex.length() / 2;
                in.unread(read, own, length - own);
                return mark;
            }
        }
        in.unread(read, 0, length);
        return null;
    }

    /** Whether these bytes are a proper prefix of a mark. */
    private static boolean couldGrow(String read) {
        return Arrays.stream(values()).anyMatch(mark -> mark.hex.startsWith(read) && mark.hex.length() > read.length());
    }

    private static String hex(byte[] read, int length) {
        return HexFormat.of().formatHex(read, 0, length);
    }
}
