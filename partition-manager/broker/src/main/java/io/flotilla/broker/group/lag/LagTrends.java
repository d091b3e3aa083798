package io.flotilla.broker.group.lag;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Which groups commit, but more slowly than their topics grow. Lag rises between two commits even in a group that keeps up, so the lowest
 * lag of each minute is compared with that of the minute before. Pure. It has one entry for each group and topic of the last measurement.
 */
public final class LagTrends {
    public static final LagTrends NONE = new LagTrends(Map.of());

    private static final long PERIOD_MILLIS = 60_000;
    private static final long GROWTH_RECORDS_MIN = 10;

    /** The lag must grow by a tenth of what is appended. Rising traffic alone raises it by less. */
    private static final int APPENDED_DIVISOR = 10;

    /** With a lag of less than two measurements' worth of appends, commits may merely be drifting against the measurements. */
    private static final long LAG_MILLIS_MIN = 20_000;

    /** By how many records the lag has risen, and in what time. */
    public record Growth(Duration duration, long records) {}

    private record Key(String group, UUID topicId) {}

    /** The sums over a topic's partitions in one measurement. */
    private record Point(long millis, long lag, long committed, long end) {
        static Point of(List<PartitionLag> partitions, long millis) {
            return new Point(
                    millis,
                    partitions.stream()
                            .mapToLong(each -> each.records().orElse(0))
                            .sum(),
                    partitions.stream()
                            .mapToLong(each -> each.committed().orElse(0))
                            .sum(),
                    partitions.stream()
                            .mapToLong(each -> each.highWatermark().orElse(0))
                            .sum());
        }
    }

    /**
     * @param first the lowest point of the first minute since which they have risen
     * @param last the lowest point of the last complete minute
     * @param lowest in the current minute, which began at {@code periodMillis}
     */
    private record Trend(Point first, Point last, long periodMillis, Point lowest, Point latest) {
        Trend after(Point next) {
            if (next.millis() - periodMillis < PERIOD_MILLIS) {
                return new Trend(first, last, periodMillis, next.lag() < lowest.lag() ? next : lowest, next);
            }
            boolean rises = lowest.lag() > last.lag() && lowest.committed() > last.committed();
            return new Trend(rises ? first : lowest, lowest, next.millis(), next, next);
        }

        Optional<Growth> growth() {
            long records = last.lag() - first.lag();
            return records >= Math.max(GROWTH_RECORDS_MIN, (last.end() - first.end()) / APPENDED_DIVISOR)
                            && lowest.lag() > last.lag()
                            && last.lag() * (latest.millis() - last.millis())
                                    >= (latest.end() - last.end()) * LAG_MILLIS_MIN
                    ? Optional.of(
                            new Growth(Duration.ofMillis(latest.millis() - first.millis()), latest.lag() - first.lag()))
                    : Optional.empty();
        }
    }

    private final Map<Key, Trend> trends;

    private LagTrends(Map<Key, Trend> trends) {
        this.trends = trends;
    }

    /** @param nowMillis by a monotonic clock */
    public LagTrends after(List<GroupStalls.Measurement> groups, long nowMillis) {
        Map<Key, Trend> next = new HashMap<>();
        for (GroupStalls.Measurement group : groups) {
            group.partitions().stream()
                    .collect(Collectors.groupingBy(
                            lag -> new Key(group.group(), lag.partition().topicId())))
                    .forEach((key, partitions) -> {
                        Point point = Point.of(partitions, nowMillis);
                        Trend before = trends.get(key);
                        next.put(
                                key,
                                before == null
                                        ? new Trend(point, point, nowMillis, point, point)
                                        : before.after(point));
                    });
        }
        return new LagTrends(next);
    }

    public Optional<Growth> growthOf(String group, UUID topicId) {
        return Optional.ofNullable(trends.get(new Key(group, topicId))).flatMap(Trend::growth);
    }
}
