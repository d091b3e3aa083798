package io.flotilla.chaos.check.core;

import io.flotilla.chaos.history.PartitionName;
import org.jspecify.annotations.Nullable;

/**
 * One example of a violation.
 *
 * @param nanos when it was observed; -1 if only the final read showed it
 * @param partition null if it concerns no particular partition
 * @param offset the record's offset, or -1
 * @param value the value's identity as {@code ValueId} packs it, or 0
 */
public record Violation(
        CheckId id, String text, long nanos, @Nullable PartitionName partition, long offset, long value) {
    public boolean concernsRecord() {
        return partition != null && (offset >= 0 || value != 0);
    }
}
