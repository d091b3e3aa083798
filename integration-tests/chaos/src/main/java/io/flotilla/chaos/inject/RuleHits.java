package io.flotilla.chaos.inject;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads how often each Byteman rule has fired in the brokers, including those that have exited.
 *
 * @param directory of the counters; it may be missing as long as nothing was counted
 */
public record RuleHits(Path directory) {
    /** All counts, over all processes. */
    public SortedMap<String, Long> all() throws IOException {
        SortedMap<String, Long> counts = new TreeMap<>();
        if (!Files.isDirectory(directory)) {
            return counts;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String fileName = file.getFileName().toString();
                counts.merge(fileName.substring(0, fileName.lastIndexOf('.')), read(file), Long::sum);
            }
        }
        return counts;
    }

    /** One count, over all processes. */
    public long of(String name) throws IOException {
        return all().getOrDefault(name, 0L);
    }

    /** One count of one process. */
    public long of(String name, long pid) throws IOException {
        Path file = directory.resolve(name + "." + pid);
        return Files.exists(file) ? read(file) : 0;
    }

    private static long read(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        return content.length < Long.BYTES ? 0 : ByteBuffer.wrap(content).getLong();
    }
}
