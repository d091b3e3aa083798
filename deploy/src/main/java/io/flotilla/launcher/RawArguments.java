package io.flotilla.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Recovers the process's arguments as they were typed. Java decodes them using the locale and substitutes U+FFFD for
 * bytes that it cannot decode. Without a locale, as under cron, systemd or in a container, that affects every non-ASCII
 * character. The operating system still has the original bytes.
 */
final class RawArguments {
    private static final char LOST = '\ufffd';
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private RawArguments() {}

    /**
     * Restores the characters that Java could not decode.
     *
     * @param read the arguments as Java decoded them
     * @throws IllegalArgumentException if an argument is not valid UTF-8 either, or the original bytes are unavailable
     */
    static String[] restore(String[] read) {
        if (Arrays.stream(read).noneMatch(argument -> argument.indexOf(LOST) >= 0)) {
            return read;
        }
        try {
            return restore(read, Files.readAllBytes(COMMAND_LINE));
        } catch (IOException unavailable) {
            throw new IllegalArgumentException(
                    "the locale has no letters beyond ASCII, which arguments have; set LC_ALL=C.UTF-8", unavailable);
        }
    }

    /** @param commandLine the process's whole command line, each word followed by a NUL; the arguments come last */
    static String[] restore(String[] read, byte[] commandLine) {
        List<String> words = List.of(new String(commandLine, ISO_8859_1).split("\0", -1));
        int first = words.size() - 1 - read.length; // the split yields an empty string after the last NUL
        String[] typed = read.clone();
        for (int i = 0; i < read.length; i++) {
            if (read[i].indexOf(LOST) >= 0) {
                typed[i] = decode(words.get(first + i), i + 1);
            }
        }
        return typed;
    }

    private static String decode(String bytes, int number) {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException otherEncoding) {
            throw new IllegalArgumentException(
                    "argument " + number + " is neither text in the locale's encoding nor in UTF-8", otherEncoding);
        }
    }
}
