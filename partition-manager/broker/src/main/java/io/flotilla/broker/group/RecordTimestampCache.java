package io.flotilla.broker.group;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Caches the timestamp of each group's next record, so that a stalled group causes no disk reads. Entries expire, because records
 * disappear when their partition is trimmed.
 *
 * <p>Threading: every method may be called by any thread.
 */
final class RecordTimestampCache {
    /** The timestamp of a trimmed record can be reported for this long. */
    static final Duration TIME_TO_LIVE = Duration.ofMinutes(5);

    private record Known(long timestampMillis, long learnedMillis) {}

    @GuardedBy("this")
    private final Map<RecordPosition, Known> known = new HashMap<>();

    /** @param nowMillis time of a monotonic clock, the same one in all calls */
    synchronized Map<RecordPosition, OptionalLong> known(long nowMillis) {
        known.values().removeIf(time -> nowMillis - time.learnedMillis() >= TIME_TO_LIVE.toMillis());
        Map<RecordPosition, OptionalLong> times = new HashMap<>();
        known.forEach((position, time) -> times.put(position, OptionalLong.of(time.timestampMillis())));
        return times;
    }

    /** Adds new timestamps and evicts all but the wanted positions. Absence is not cached, as a record may arrive any time. */
    synchronized void update(
            Map<RecordPosition, OptionalLong> timestamps, Set<RecordPosition> stillWanted, long nowMillis) {
        timestamps.forEach((position, timestamp) -> {
            if (timestamp.isPresent()) {
                known.putIfAbsent(position, new Known(timestamp.getAsLong(), nowMillis));
            }
        });
        known.keySet().retainAll(stillWanted);
    }
}
