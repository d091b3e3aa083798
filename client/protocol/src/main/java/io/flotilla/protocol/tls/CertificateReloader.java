package io.flotilla.protocol.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
public final class CertificateReloader<T> {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);

    /** How unusable files are logged, and when they are read again although they have not changed. */
    private record FailurePolicy(Consumer<String> log, long retryNanos) {
        /** A certificate that is not yet valid becomes valid without a change. */
        static final FailurePolicy BROKER = new FailurePolicy(LOG::error, TimeUnit.MINUTES.toNanos(1));

        static final FailurePolicy CLIENT = new FailurePolicy(LOG::warn, Long.MAX_VALUE);
    }

    /** Reads the files, or throws an exception that names the problem and its remedy. */
    @FunctionalInterface
    public interface Loader<T, E extends Exception> {
        T read() throws E;
    }

    private final List<Path> files;
    private final Loader<T, ?> loader;
    private final FailurePolicy policy;
    private final LongSupplier nanos;

    @GuardedBy("this")
    private List<String> stamps;

    @GuardedBy("this")
    private T current;

    @GuardedBy("this")
    private boolean outdated;

    @GuardedBy("this")
    private long triedNanos;

    private <E extends Exception> CertificateReloader(
            List<Path> files, Loader<T, E> loader, FailurePolicy policy, LongSupplier nanos) throws E {
        this.files = List.copyOf(files);
        this.loader = loader;
        this.policy = policy;
        this.nanos = nanos;
        this.stamps = stampsOf(files); // before reading: a change meanwhile must be seen
        this.current = loader.read();
    }

    /** @throws IOException if the first load fails */
    public static <T> CertificateReloader<T> forBroker(List<Path> files, Loader<T, IOException> loader)
            throws IOException {
        return forBroker(files, loader, System::nanoTime);
    }

    static <T> CertificateReloader<T> forBroker(List<Path> files, Loader<T, IOException> loader, LongSupplier nanos)
            throws IOException {
        return new CertificateReloader<>(files, loader, FailurePolicy.BROKER, nanos);
    }

    /** @throws IllegalArgumentException if the first load fails */
    public static <T> CertificateReloader<T> forClient(List<Path> files, Loader<T, IllegalArgumentException> loader) {
        return new CertificateReloader<>(files, loader, FailurePolicy.CLIENT, System::nanoTime);
    }

    /** Returns the value, after reloading it if the files' attributes have changed. */
    public synchronized T reloadIfChanged() {
        List<String> now = stampsOf(files);
        if (now.equals(stamps) && !(outdated && nanos.getAsLong() - triedNanos >= policy.retryNanos())) {
            return current;
        }
        stamps = now;
        triedNanos = nanos.getAsLong();
        try {
            current = loader.read();
            outdated = false;
            LOG.info("reloaded the certificates for new connections files={}", files);
        } catch (Exception unusable) {
            outdated = true;
            policy.log()
                    .accept("the certificates from before stay in use: " + unusable.getMessage() + " files=" + files);
        }
        return current;
    }

    /** Returns the value without checking the files. */
    public synchronized T current() {
        return current;
    }

    /** Returns whether the last reload failed. */
    public synchronized boolean isOutdated() {
        return outdated;
    }

    private static List<String> stampsOf(List<Path> files) {
        return files.stream().map(CertificateReloader::stampOf).toList();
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
