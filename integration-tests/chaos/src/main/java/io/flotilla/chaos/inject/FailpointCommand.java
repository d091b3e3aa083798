package io.flotilla.chaos.inject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;

/**
 * Tells one process what to do at a failpoint. In a file, the fields appear in this order, separated by spaces.
 *
 * @param number distinguishes this command from an identical earlier one
 * @param after the number of hits that succeed first, 0 or more
 * @param times the number of hits that fail then, 1 or more
 * @param sleepMillis the delay of {@link Action#SLEEP}, 0 or more
 */
public record FailpointCommand(int number, Failpoint point, Action action, long after, long times, long sleepMillis) {
    /** The exit code of a process that halts at a failpoint. */
    public static final int EXIT_CODE_OF_HALT = 79;

    private static final int PARTS = 6;

    /** What happens. */
    public enum Action {
        /** An {@code IOException}. */
        EXCEPTION,
        /** A delay. */
        SLEEP,
        /** The process ends at once, without hooks. */
        HALT
    }

    public FailpointCommand {
        if (after < 0 || times < 1 || sleepMillis < 0) {
            throw new IllegalArgumentException("a failpoint that fails " + times + " times after " + after
                    + " passes and sleeps " + sleepMillis + " ms");
        }
    }

    /** Returns whether the hit with this number, counted from 1, fails. */
    public boolean isDue(long pass) {
        return pass > after && pass - after <= times;
    }

    /** @throws IllegalArgumentException if the text is not a command */
    public static FailpointCommand parse(String text) {
        String[] parts = text.strip().split(" ", -1);
        if (parts.length != PARTS) {
            throw new IllegalArgumentException("'" + text + "' is not a failpoint command");
        }
        return new FailpointCommand(
                Integer.parseInt(parts[0]),
                Failpoint.parse(parts[1]),
                Action.valueOf(parts[2].toUpperCase(Locale.ROOT)),
                Long.parseLong(parts[3]),
                Long.parseLong(parts[4]),
                Long.parseLong(parts[5]));
    }

    @Override
    public String toString() {
        return number + " " + point.id() + " " + action.name().toLowerCase(Locale.ROOT) + " " + after + " " + times
                + " " + sleepMillis;
    }

    /** Returns the file from which a process reads its command. */
    public static Path file(Path hits, long pid) {
        return hits.resolveSibling("failpoint-orders").resolve(Long.toString(pid));
    }

    /** Writes the command for a process, replacing an earlier one. */
    void write(Path hits, long pid) throws IOException {
        Path file = file(hits, pid);
        Files.createDirectories(file.getParent());
        Path unfinished = file.resolveSibling(pid + ".new");
        Files.writeString(unfinished, toString());
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Deletes a process's command. */
    static void delete(Path hits, long pid) throws IOException {
        Files.deleteIfExists(file(hits, pid));
    }
}
