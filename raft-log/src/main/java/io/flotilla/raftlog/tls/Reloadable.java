package io.flotilla.raftlog.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a value that is loaded from certificate files, and reloads it when they change. If the new files are unusable,
 * the error is logged and the last good value stays in use.
 *
 * <p>Threading: thread-safe.
 *
 * @param <T> the value, such as an SSL context
 */
public final class Reloadable<T> {
    private static final Logger LOG = LoggerFactory.getLogger(Reloadable.class);

    /**
     * The retry interval for unusable files, because a certificate that is not yet valid becomes valid without a
     * change.
     */
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** Reads the files. */
    @FunctionalInterface
    public interface Loader<T> {
        /** @throws IOException with the problem and its remedy */
        T read() throws IOException;
    }

    private final List<Path> files;
    private final Loader<T> reading;
    private final LongSupplier nanos;

    @GuardedBy("this")
    private List<String> stamps;

    @GuardedBy("this")
    private T current;

    @GuardedBy("this")
    private boolean bad;

    @GuardedBy("this")
    private long triedNanos;

    private Reloadable(List<Path> files, Loader<T> reading, LongSupplier nanos) throws IOException {
        this.files = List.copyOf(files);
        this.reading = reading;
        this.nanos = nanos;
        this.stamps = stampsOf(files); // before reading: a change meanwhile must be seen
        this.current = reading.read();
    }

    /** @throws IOException if the first load fails */
    public static <T> Reloadable<T> open(List<Path> files, Loader<T> reading) throws IOException {
        return open(files, reading, System::nanoTime);
    }

    static <T> Reloadable<T> open(List<Path> files, Loader<T> reading, LongSupplier nanos) throws IOException {
        return new Reloadable<>(files, reading, nanos);
    }

    /** Returns the value, after reloading it if the files' attributes have changed. */
    public synchronized T current() {
        List<String> now = stampsOf(files);
        if (now.equals(stamps) && !(bad && nanos.getAsLong() - triedNanos >= RETRY.toNanos())) {
            return current;
        }
        stamps = now;
        triedNanos = nanos.getAsLong();
        try {
            current = reading.read();
            bad = false;
            LOG.info("new certificates serve the next connections files={}", files);
        } catch (IOException unusable) {
            bad = true;
            LOG.error("the certificates from before stay in use: {} files={}", unusable.getMessage(), files);
        }
        return current;
    }

    /** Returns whether the last reload failed. */
    public synchronized boolean isOutdated() {
        return bad;
    }

    private static List<String> stampsOf(List<Path> files) {
        return files.stream().map(Reloadable::stampOf).toList();
    }

    /** Links are followed, which is how Kubernetes renews a secret. */
    private static String stampOf(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
        } catch (IOException missing) { // the loader reports the reason
            return "";
        }
    }
}
