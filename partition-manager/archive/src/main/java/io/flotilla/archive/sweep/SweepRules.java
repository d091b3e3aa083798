package io.flotilla.archive.sweep;

import io.flotilla.archive.format.ArchiveKeys;
import io.flotilla.archive.format.Points;
import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.metadata.archive.PointName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The rules of the sweeper. Pure.
 *
 * <p>A point refers only to objects of the previous point and to new ones, unless it is a root. So an object that is older than the
 * oldest retained point is needed only if that point or a root refers to it, or if a partition can still add it to its archive.
 */
final class SweepRules {
    /** A pack is vacated if less than this share of it is in use. */
    private static final double PACK_USE_MIN = 0.25;

    private SweepRules() {}

    /** Returns the committed points that have not expired, oldest first. */
    static List<PointName> retained(Collection<PointName> listed, ArchiveState state) {
        return Points.chainOf(listed).stream()
                .filter(point -> state.isRetained(point.round()))
                .toList();
    }

    /** Returns the first of those from which all later ones follow without a gap. */
    static Optional<PointName> oldest(List<PointName> retained, ArchiveState state) {
        return retained.stream()
                .filter(point -> point.round() >= state.oldestRound())
                .findFirst();
    }

    /** Returns the points whose objects are marked. */
    static List<PointName> roots(List<PointName> retained, PointName oldest) {
        return retained.stream()
                .filter(point -> point.root() || point.round() <= oldest.round())
                .toList();
    }

    /** Returns whether a pack that no root refers to is garbage. */
    static boolean isDead(long packRound, PointName oldest) {
        return packRound <= oldest.round();
    }

    /**
     * Returns whether a segment or a page that no root refers to is garbage.
     *
     * @param entry its partition in the oldest point; empty if that does not have it
     * @param own whether it is in the cluster's own archive, whose rounds are those of the points
     */
    static boolean isDead(ArchiveKeys.SegmentKey key, boolean own, PointName oldest, Optional<PartitionPoint> entry) {
        if (own && key.round() >= oldest.round()) {
            return false;
        }
        if (entry.isEmpty()) { // its uploader knew the partition before that point, so it has been purged
            return true;
        }
        PartitionPoint captured = entry.get();
        if (!captured.hasCapture() || key.incarnation() != captured.getIncarnation()) {
            return captured.hasCapture() && key.incarnation() < captured.getIncarnation();
        }
        return key.version() <= captured.getArchiveVersion() || key.endOffset() <= captured.getLogStartOffset();
    }

    /**
     * Returns whether a partition may refer to old segments that no point shows. A restored or recovered one may, until its first
     * capture.
     *
     * @param entry the partition in the newest point
     */
    static boolean hasUnknownReferences(int incarnation, Optional<PartitionPoint> entry) {
        return incarnation > 0
                && entry.filter(captured -> captured.hasCapture() && captured.getIncarnation() == incarnation)
                        .isEmpty();
    }

    static boolean isSparse(long usedBytes, long packBytes) {
        return usedBytes < PACK_USE_MIN * packBytes;
    }
}
