package io.flotilla.chaos.inject.helper;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the hits of one rule in this process, in a mapped file {@code <name>.<process id>} of eight bytes, which
 * survives however the process ends.
 *
 * <p>Threading: safe for all threads.
 */
final class HitCounter {
    /** The system property that names the directory of the files. It is required. */
    static final String DIRECTORY_PROPERTY = "flotilla.chaos.hits";

    private static final Map<String, HitCounter> COUNTERS = new ConcurrentHashMap<>();

    private final MappedByteBuffer file;

    private HitCounter(MappedByteBuffer file) {
        this.file = file;
    }

    static HitCounter of(String name) {
        return COUNTERS.computeIfAbsent(name, any -> UninterruptibleIo.get(() -> open(any)));
    }

    private static HitCounter open(String name) throws IOException {
        String directory = System.getProperty(DIRECTORY_PROPERTY);
        if (directory == null) {
            throw new IllegalStateException("the rules of this process need -D" + DIRECTORY_PROPERTY + "=<directory>");
        }
        Path path =
                Path.of(directory).resolve(name + "." + ProcessHandle.current().pid());
        Files.createDirectories(Path.of(directory));
        try (FileChannel channel =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return new HitCounter(channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES));
        }
    }

    synchronized long increment() {
        long count = file.getLong(0) + 1;
        file.putLong(0, count);
        return count;
    }
}
