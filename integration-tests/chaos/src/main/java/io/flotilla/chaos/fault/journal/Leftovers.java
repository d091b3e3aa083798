package io.flotilla.chaos.fault.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Checks in the file system whether the subject of a journal entry still exists. */
final class Leftovers {
    private static final Path NAMESPACES = Path.of("/var/run/netns");
    private static final Path NETWORK_DEVICES = Path.of("/sys/class/net");

    private Leftovers() {}

    /** Whether it has certainly gone; false for kinds that leave no trace. */
    static boolean areGone(JournalEntry entry) {
        return switch (entry.kind()) {
            case Journal.PROCESS, Journal.STOPPED -> !entry.process().isAlive();
            case "namespace" -> isMissing(NAMESPACES.resolve(entry.arguments().get(0)));
            case "bridge", "cable" ->
                isMissing(NETWORK_DEVICES.resolve(entry.arguments().get(0)));
            case "cgroup" -> isMissing(Path.of(entry.arguments().get(0)));
            case "mount", Journal.FROZEN -> !isMounted(Path.of(entry.arguments().get(0)));
            default -> false;
        };
    }

    private static boolean isMissing(Path file) {
        return Files.notExists(file, LinkOption.NOFOLLOW_LINKS);
    }

    /** Whether the directory is a mount point. A file system that no longer responds counts as mounted. */
    private static boolean isMounted(Path directory) {
        try {
            return !isMissing(directory)
                    && !Files.getAttribute(directory, "unix:dev")
                            .equals(Files.getAttribute(directory.resolve(".."), "unix:dev"));
        } catch (IOException silent) {
            return true;
        }
    }
}
