package io.flotilla.cli.failure;

import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The three-line error message of a failed command, and its exit code.
 *
 * @param what   what was attempted, for example {@code cannot create topic orders}
 * @param why    the reason, with values; the broker's own message if it sent one
 * @param remedy what to do next, preferably a command to copy
 */
public record Failure(String what, String why, String remedy, ExitCode exitCode) {

    /**
     * Explains an exception that ended a command.
     *
     * @param task what the command was doing, for instance {@code create topic orders}
     */
    public static Failure of(String task, Throwable cause) {
        if (cause instanceof CommandFailed failed) {
            return failed.failure();
        }
        if (cause instanceof LogException refused) {
            return new Failure(
                    "cannot " + task,
                    messageOf(refused) + " (" + refused.code() + ")",
                    Remedy.of(refused),
                    ExitCode.of(refused));
        }
        if (cause instanceof IOException || cause instanceof UncheckedIOException) {
            return new Failure("cannot " + task, messageOf(cause), "correct that and run again", ExitCode.FAILED);
        }
        return new Failure(
                "cannot " + task,
                "unexpected " + cause,
                "this is a bug: please report it with the stack trace below",
                ExitCode.FAILED);
    }

    /** The three lines, each ended by a line feed. */
    public String text() {
        return "error: %s%n  why: %s%n  try: %s%n".formatted(what, oneLine(why), oneLine(remedy));
    }

    /** Whether the cause is an exception that commands do not expect. */
    static boolean isBug(Throwable cause) {
        return !(cause instanceof CommandFailed
                || cause instanceof LogException
                || cause instanceof IOException
                || cause instanceof UncheckedIOException);
    }

    private static String messageOf(Throwable cause) {
        String message = cause.getMessage();
        return message == null || message.isBlank() ? cause.getClass().getSimpleName() : message;
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", "; ");
    }
}
