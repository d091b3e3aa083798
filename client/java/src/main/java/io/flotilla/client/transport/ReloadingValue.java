package io.flotilla.client.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that is loaded from files and reloaded when they change. If the new files are invalid, a warning is logged
 * and the previous value stays in use.
 *
 * <p>Threading: thread-safe.
 */
final class ReloadingValue<T> {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingValue.class);

    private final List<Path> files;
    private final Supplier<T> loader;
    private List<String> stamps;
    private T value;

    /** @param loader throws IllegalArgumentException for invalid files; only the first load propagates it */
    ReloadingValue(List<Path> files, Supplier<T> loader) {
        this.files = files;
        this.loader = loader;
        this.stamps = files.stream().map(ReloadingValue::stampOf).toList();
        this.value = loader.get();
    }

    /** Returns the value, after reloading it if the files have changed. */
    synchronized T reloadIfChanged() {
        List<String> now = files.stream().map(ReloadingValue::stampOf).toList();
        if (!now.equals(stamps)) {
            stamps = now;
            try {
                value = loader.get();
                LOG.info("read changed certificate files files={}", files);
            } catch (IllegalArgumentException bad) {
                LOG.warn("the former certificate files stay in use cause={}", bad.getMessage());
            }
        }
        return value;
    }

    synchronized T current() {
        return value;
    }

    private static String stampOf(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
        } catch (IOException gone) {
            return "";
        }
    }
}
