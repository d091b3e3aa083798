package io.flotilla.mirror.compare;

import com.google.common.hash.Hashing;
import io.flotilla.mirror.source.TypedRecord;
import io.flotilla.protocol.record.LogRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares two logs, offset by offset. Compaction runs at other times on each side, so in a compacted topic a record that only one
 * side has is no difference if it is a tombstone, has no key, or is followed by a record of its key on either side.
 *
 * <p>The keys that wait for such a record are kept in memory. If there are too many, the caller divides the keys among several
 * comparisons.
 *
 * <p>Threading: confined to one thread.
 */
final class RecordComparison {
    private final boolean compacted;
    private final KeyShare share;
    private final int keysMax;

    /** By the hash of the key. */
    private final Map<Long, Difference> unexplained = new HashMap<>();

    private Optional<Difference> certain = Optional.empty();

    /** The keys whose hash has this remainder. */
    record KeyShare(int remainder, int divisor) {}

    RecordComparison(boolean compacted, KeyShare share, int keysMax) {
        this.compacted = compacted;
        this.share = share;
        this.keysMax = keysMax;
    }

    /** Adds the records of the next offset, of which at least one side has one. */
    void add(@Nullable TypedRecord source, @Nullable TypedRecord target) {
        LogRecord record =
                Objects.requireNonNull(source != null ? source : target).record();
        if (source != null && target != null) {
            if (!source.equals(target)) {
                found(record, Difference.Kind.CONTENT);
            }
            addLater(record);
        } else if (!compacted) {
            found(record, source != null ? Difference.Kind.MISSING : Difference.Kind.SURPLUS);
        } else if (record.value() == null) {
            addLater(record);
        } else if (record.key() != null) {
            long hash = hashOf(record.key());
            if (Math.floorMod(hash, share.divisor) == share.remainder) {
                unexplained.put(
                        hash,
                        new Difference(
                                record.offset(), source != null ? Difference.Kind.MISSING : Difference.Kind.UNDELETED));
            }
        }
    }

    private void found(LogRecord record, Difference.Kind kind) {
        certain = certain.or(() -> Optional.of(new Difference(record.offset(), kind)));
    }

    /** Adds a record that needs no comparison, but explains why an earlier one of its key is gone. */
    void addLater(LogRecord record) {
        if (!unexplained.isEmpty() && record.key() != null) {
            unexplained.remove(hashOf(record.key()));
        }
    }

    private static long hashOf(byte[] key) {
        return Hashing.murmur3_128().hashBytes(key).asLong();
    }

    /** Returns whether further records cannot change the result, or cannot be taken. */
    boolean isOver() {
        return certain.isPresent() || isFull();
    }

    boolean isFull() {
        return unexplained.size() > keysMax;
    }

    boolean hasUnexplained() {
        return !unexplained.isEmpty();
    }

    /** Returns a difference, if there is one among the records so far. */
    Optional<Difference> difference() {
        return certain.or(() -> unexplained.values().stream().min(Comparator.comparingLong(Difference::offset)));
    }
}
