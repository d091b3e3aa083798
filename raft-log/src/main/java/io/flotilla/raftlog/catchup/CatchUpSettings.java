package io.flotilla.raftlog.catchup;

import io.flotilla.protocol.time.Backoff;
import java.time.Duration;
import lombok.With;

/**
 * Limits on the catch-up of replicas that are too far behind to follow the Raft log.
 *
 * @param fetchesMax concurrent replica fetches; 1 to 64
 * @param bytesPerSecond the rate of all fetches together; 64 KiB or more
 * @param chunkBytes bytes per request; 4 KiB to 16 MiB
 * @param attemptsMax consecutive attempts without progress after which a fetch fails until the leader requests it
 *     again; 1 or more
 * @param backoff the delays between those attempts
 * @param space what the fetched files may occupy
 */
public record CatchUpSettings(
        @With int fetchesMax,
        @With long bytesPerSecond,
        @With int chunkBytes,
        int attemptsMax,
        Backoff backoff,
        @With DiskSpace space) {
    public static final CatchUpSettings DEFAULT = new CatchUpSettings(
            2,
            Integer.MAX_VALUE,
            1 << 20,
            10,
            new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5)),
            DiskSpace.UNLIMITED);

    public CatchUpSettings {
        requireWithin("fetchesMax", fetchesMax, 1, 64);
        requireWithin("bytesPerSecond", bytesPerSecond, 64 << 10, Long.MAX_VALUE);
        requireWithin("chunkBytes", chunkBytes, 4 << 10, 16 << 20);
        requireWithin("attemptsMax", attemptsMax, 1, Integer.MAX_VALUE);
    }

    private static void requireWithin(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " " + value + " is outside [" + min + ", " + max + "]");
        }
    }
}
