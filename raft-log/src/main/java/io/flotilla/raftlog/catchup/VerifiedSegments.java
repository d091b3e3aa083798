package io.flotilla.raftlog.catchup;

import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The files that are known to equal a segment of the source, so that a later attempt or fetch does not read them again.
 * A file stays verified when it is renamed or linked, but not when it is written or replaced.
 *
 * <p>Threading: one thread at a time.
 */
final class VerifiedSegments {
    private record FileVersion(@Nullable Object fileKey, long fileBytes, FileTime modified) {
        static FileVersion of(Path file) throws IOException {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new FileVersion(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
        }
    }

    private final Map<SegmentSummary, FileVersion> files = new HashMap<>();

    boolean contains(Path file, SegmentSummary segment) throws IOException {
        return Files.exists(file) && FileVersion.of(file).equals(files.get(segment));
    }

    void add(Path file, SegmentSummary segment) throws IOException {
        files.put(segment, FileVersion.of(file));
    }

    /** Forgets all but the segments of the latest manifest. */
    void retainOnly(List<SegmentSummary> segments) {
        files.keySet().retainAll(Set.copyOf(segments));
    }
}
