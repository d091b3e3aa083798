package io.flotilla.raftlog.io;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a full disk (ENOSPC) or an exceeded disk quota (EDQUOT) from a failing disk. Java reports only the C library's
 * text for an error. The launcher turns its translation off, and a JVM that was started otherwise learns the text of ENOSPC from
 * {@code /dev/full}.
 */
public final class DiskFullErrors {
    /** The texts of EDQUOT are those of glibc, BSD and musl. */
    private static final List<String> MESSAGES = Stream.concat(
                    Stream.of(
                            "No space left on device", "Disk quota exceeded", "Disc quota exceeded", "Quota exceeded"),
                    localMessage().stream())
            .toList();

    private static final int CAUSES_MAX = 16;

    private DiskFullErrors() {}

    /** Returns whether a failure, or one of the first 16 exceptions in its cause chain, reports a full disk. */
    public static boolean isCauseOf(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < CAUSES_MAX && cause != null; i++) {
            if (reportsFullDisk(cause.getMessage())) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static boolean reportsFullDisk(@Nullable String message) {
        return message != null && MESSAGES.stream().anyMatch(message::contains);
    }

    private static Optional<String> localMessage() {
        File device = new File("/dev/full");
        if (!device.exists()) {
            return Optional.empty();
        }
        try (OutputStream full = new FileOutputStream(device)) {
            full.write(0);
            return Optional.empty();
        } catch (FileNotFoundException notOpened) {
            return Optional.empty();
        } catch (IOException enospc) {
            return Optional.ofNullable(enospc.getMessage());
        }
    }
}
