package io.flotilla.cli.input;

import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The encoding of the input, as selected by {@code --encoding} or by its absence. */
public final class InputEncoding {
    /** No {@code --encoding}: lines are raw bytes, unless the start of the input identifies an encoding. */
    public static final InputEncoding DEFAULT = new InputEncoding(false, null);

    private static final InputEncoding BYTES = new InputEncoding(true, null);

    /** Encodings whose byte order can only be determined from a byte order mark. */
    private static final Set<String> NEED_A_MARK = Set.of("UTF-16", "UTF-32");

    private final boolean bytes;
    private final @Nullable Charset charset;

    private InputEncoding(boolean bytes, @Nullable Charset charset) {
        this.bytes = bytes;
        this.charset = charset;
    }

    /**
     * Reads {@code bytes} or the name of an encoding.
     *
     * @throws IllegalArgumentException if there is no such encoding
     */
    public static InputEncoding of(String name) {
        if (name.toLowerCase(Locale.ROOT).equals("bytes")) {
            return BYTES;
        }
        try {
            return new InputEncoding(false, Charset.forName(name));
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not an encoding; there are utf-8, utf-16le, windows-1252 and more, and bytes",
                    unknown);
        }
    }

    /** Whether all detection and conversion is disabled. */
    boolean isBytes() {
        return bytes;
    }

    /**
     * Returns the encoding to convert from, or empty if lines are passed through unchanged.
     *
     * @param mark the byte order mark at the start of the input
     * @throws UnreadableInput if the mark contradicts {@code --encoding}
     */
    Optional<Charset> convertedFrom(@Nullable ByteOrderMark mark) {
        if (charset == null) {
            return mark == null || mark == ByteOrderMark.UTF_8 ? Optional.empty() : Optional.of(mark.charset());
        }
        boolean needsMark = NEED_A_MARK.contains(charset.name());
        if (mark == null) {
            if (needsMark) {
                throw new UnreadableInput(
                        "the input has no byte order mark, so " + charset + " does not determine its byte order",
                        "pass --encoding " + charset + "LE, as Windows writes it, or " + charset + "BE");
            }
            return Optional.of(charset);
        }
        if (!mark.charset().equals(charset)
                && !(needsMark && mark.charset().name().startsWith(charset.name()))) {
            throw new UnreadableInput(
                    "the input begins with the byte order mark of " + mark.charset() + " and not of " + charset,
                    "leave --encoding out, or pass --encoding bytes to keep every byte");
        }
        return Optional.of(mark.charset());
    }
}
