package io.flotilla.chaos.history;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Statistics of the sends in a history.
 *
 * @param unacknowledged the sends that failed, or whose outcome is unknown
 * @param longestSilence the longest time without an acknowledgement, between the first send and the last
 *     acknowledgement
 * @param p99 the 99th percentile of the time from a send to its acknowledgement
 * @param slowest the longest of these times
 */
public record SendStatistics(
        long acknowledged, long unacknowledged, Duration longestSilence, Duration p99, Duration slowest) {
    /** Nothing was sent. */
    public static final SendStatistics NONE = new SendStatistics(0, 0, Duration.ZERO, Duration.ZERO, Duration.ZERO);

    /** Reads the directory of a history. */
    public static SendStatistics of(Path history) {
        Tally tally = new Tally();
        HistoryReader.read(history, tally::see);
        return new SendStatistics(
                tally.waits.getTotalCount(),
                tally.unacknowledged + tally.sentNanos.size(),
                Duration.ofNanos(tally.silenceNanos),
                Duration.ofNanos(tally.waits.getValueAtPercentile(99)),
                Duration.ofNanos(tally.waits.getMaxValue()));
    }

    private static final class Tally {
        private final Map<Long, Long> sentNanos = new HashMap<>();
        private final Histogram waits = new Histogram(3);
        private long unacknowledged;
        private long heardNanos = -1;
        private long silenceNanos;

        void see(Event event) {
            if (event instanceof Event.SendInvoked sent) {
                sentNanos.put(sent.op(), sent.nanos());
                heardNanos = heardNanos < 0 ? sent.nanos() : heardNanos;
            } else if (event instanceof Event.SendCompleted answer) {
                Long sent = sentNanos.remove(answer.op());
                if (sent == null || answer.outcome() != Outcome.OK) {
                    unacknowledged++;
                    return;
                }
                waits.recordValue(answer.nanos() - sent);
                silenceNanos = Math.max(silenceNanos, answer.nanos() - heardNanos);
                heardNanos = answer.nanos();
            }
        }
    }
}
