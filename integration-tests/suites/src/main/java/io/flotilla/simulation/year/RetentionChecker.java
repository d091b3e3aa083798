package io.flotilla.simulation.year;

import io.flotilla.raftlog.partition.rules.RetentionSettings;
import io.flotilla.raftlog.segment.SegmentDescription;
import io.flotilla.simulation.storage.Violation;
import io.flotilla.simulation.year.LogModel.Appended;
import java.util.List;
import java.util.Map;

/** Checks what retention has deleted from one partition and what it has left. No plan limits both time and size. */
final class RetentionChecker {
    private final LogModel model;

    RetentionChecker(LogModel model) {
        this.model = model;
    }

    /** Checks a partition after the retention loop has run, and moves the model's log start offset. */
    void check(
            long startOffset,
            List<SegmentDescription> segments,
            long compactedUpTo,
            RetentionSettings settings,
            Moment now) {
        Map.Entry<Long, Appended> newestDeleted = model.records().lowerEntry(startOffset);
        model.advanceStart(startOffset);
        if (settings.retentionBytes() != RetentionSettings.UNLIMITED) {
            checkSize(segments, newestDeleted != null, settings.retentionBytes());
        } else if (settings.retentionMillis() != RetentionSettings.UNLIMITED) {
            Lifetime lifetime = Lifetime.of("retention.ms", settings.retentionMillis());
            if (newestDeleted != null) {
                lifetime.requireNotEarly(
                        newestDeleted.getValue().at(), now, () -> model.name(newestDeleted.getKey()) + " was deleted");
            }
            // A segment is as old as its last append, but a compacted record expires by its own.
            Map.Entry<Long, Appended> next = startOffset < compactedUpTo
                    ? model.records().headMap(compactedUpTo, false).firstEntry()
                    : model.records().lowerEntry(segments.get(0).endOffset());
            if (next != null) {
                lifetime.requireNotLate(next.getValue().at(), now, () -> model.name(next.getKey()) + " is still there");
            }
        } else if (newestDeleted != null) {
            throw new Violation(
                    "early: " + model.name(newestDeleted.getKey()) + " was deleted without a retention limit");
        }
    }

    private void checkSize(List<SegmentDescription> segments, boolean deleted, long retentionBytes) {
        long bytes = segments.stream().mapToLong(SegmentDescription::bytes).sum();
        SegmentDescription oldest = segments.get(0);
        boolean early = deleted && bytes < retentionBytes;
        if (early || bytes - oldest.bytes() >= retentionBytes) {
            throw new Violation((early ? "early: " : "late: ") + bytes + " bytes are left from "
                    + model.name(oldest.baseOffset()) + " on, with retention.bytes=" + retentionBytes);
        }
    }
}
