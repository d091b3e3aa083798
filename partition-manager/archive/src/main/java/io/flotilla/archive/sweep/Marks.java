package io.flotilla.archive.sweep;

import io.flotilla.archive.backup.Repacking;
import io.flotilla.archive.format.ArchiveKeys;
import io.flotilla.archive.format.ArchiveObjects;
import io.flotilla.archive.format.Points;
import io.flotilla.archive.store.DamagedObject;
import io.flotilla.archive.v1.CapturedFile;
import io.flotilla.archive.v1.PackExtent;
import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.archive.v1.Point;
import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.archive.ArchivedRange;
import io.flotilla.raftlog.partition.PartitionId;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The objects that some points refer to. It keeps their nonces, 8 bytes each.
 *
 * <p>Threading: confined to one thread, which calls {@link #contains} only after the last {@link #add}.
 */
final class Marks {
    private final ArchiveObjects objects;
    private final LongStream.Builder nonces = LongStream.builder();
    private final Set<PackExtent> visited = new HashSet<>();
    private long @Nullable [] sorted;

    /** Receives each extent of a partition's capture, and the capture's own. */
    interface ExtentVisitor {
        void visit(PartitionId partition, PackExtent extent);
    }

    /** The captures in a pack cannot be read. */
    static final class UnreadableCaptures extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient Repacking remedy;

        UnreadableCaptures(DamagedObject cause, Repacking remedy) {
            super(cause.getMessage(), cause);
            this.remedy = remedy;
        }

        Repacking remedy() {
            return remedy;
        }
    }

    Marks(ArchiveObjects objects) {
        this.objects = objects;
    }

    /** Marks a point's objects, and visits the extents of the captures that no earlier call has seen. */
    void add(Point point, ExtentVisitor visitor) throws IOException {
        mark(point.getMetadata().getPack());
        Map<String, List<PartitionPoint>> byPack = point.getPartitionsList().stream()
                .filter(entry -> entry.hasCapture() && visited.add(entry.getCapture()))
                .collect(Collectors.groupingBy(entry -> entry.getCapture().getPack()));
        for (Map.Entry<String, List<PartitionPoint>> pack : byPack.entrySet()) {
            mark(pack.getKey());
            List<PartitionPoint> entries = pack.getValue();
            List<ArchiveObjects.Captured> captures = read(pack.getKey(), entries);
            for (int i = 0; i < entries.size(); i++) {
                PartitionId id = Points.idOf(entries.get(i));
                visitor.visit(id, entries.get(i).getCapture());
                for (CapturedFile file : captures.get(i).files()) {
                    file.getExtentsList().forEach(extent -> {
                        mark(extent.getPack());
                        visitor.visit(id, extent);
                    });
                }
                ArchivedLog archive = captures.get(i).checkpoint().archive();
                mark(archive, archive.ranges());
            }
        }
    }

    private List<ArchiveObjects.Captured> read(String pack, List<PartitionPoint> entries) throws IOException {
        try {
            return objects.captures(
                    entries.stream().map(PartitionPoint::getCapture).toList());
        } catch (DamagedObject damaged) {
            throw new UnreadableCaptures(
                    damaged,
                    new Repacking(
                            Set.of(pack), entries.stream().map(Points::idOf).collect(Collectors.toSet())));
        }
    }

    private void mark(ArchivedLog archive, List<ArchivedRange> ranges) throws IOException {
        for (ArchivedRange range : ranges) {
            mark(range.key());
            if (range.isPage()) {
                mark(archive, archive.retained(objects.page(range)));
            }
        }
    }

    private void mark(String key) {
        nonces.add(ArchiveKeys.nonceOf(key));
    }

    boolean contains(String key) {
        if (sorted == null) {
            sorted = nonces.build().sorted().toArray();
        }
        return Arrays.binarySearch(sorted, ArchiveKeys.nonceOf(key)) >= 0;
    }
}
