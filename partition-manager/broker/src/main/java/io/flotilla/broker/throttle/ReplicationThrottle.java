package io.flotilla.broker.throttle;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.SettingNames;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.setting.TextValues;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.catchup.plan.Throttler;
import io.flotilla.raftlog.raft.GroupId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the rate at which one broker sends, or fetches, the files of throttled replicas. As in Kafka, the rate is a
 * setting of the broker, and each topic lists the replicas that count against it.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class ReplicationThrottle {
    /** A longer wait is refused, so that callers who have given up leave no debt. It is below a read's deadline. */
    static final Duration DELAY_MAX = Duration.ofSeconds(5);

    /** A read takes at most this share of a second's bytes, so that a new rate applies at once. */
    private static final int GRANTS_PER_SECOND = 4;

    /** The direction of the copying. */
    public enum Side {
        LEADER(SettingNames.LEADER_THROTTLED_RATE),
        FOLLOWER(SettingNames.FOLLOWER_THROTTLED_RATE);

        private final String rateName;

        Side(String rateName) {
            this.rateName = rateName;
        }

        private String replicasOf(Topic topic) {
            return (this == LEADER ? TopicConfig.LEADER_THROTTLED_REPLICAS : TopicConfig.FOLLOWER_THROTTLED_REPLICAS)
                    .in(topic.config());
        }
    }

    /** The permission to copy this many bytes, 1 or more, after a delay. */
    public record Grant(int bytes, Duration delay) {}

    private final Side side;
    private final int self;
    private final Supplier<MetadataImage> images;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private @Nullable Throttler throttler;

    @GuardedBy("this")
    private long bytesPerSecond;

    public ReplicationThrottle(Side side, int self, Supplier<MetadataImage> images, LongSupplier nanoTime) {
        this.side = side;
        this.self = self;
        this.images = images;
        this.nanoTime = nanoTime;
    }

    /** Returns whether this broker's fetches of a group are limited, by its own throttle or by that of a source. */
    public boolean limits(GroupId group) {
        MetadataImage image = images.get();
        return rateOf(image, side, self, group).isPresent()
                || image.brokers().keySet().stream()
                        .anyMatch(source -> source != self
                                && rateOf(image, Side.LEADER, source, group).isPresent());
    }

    /** Returns whether any broker sends or fetches the files of a group at a limited rate. */
    public boolean limitsAnyBroker(GroupId group) {
        MetadataImage image = images.get();
        return image.brokers().keySet().stream()
                .anyMatch(broker -> rateOf(image, Side.LEADER, broker, group).isPresent()
                        || rateOf(image, Side.FOLLOWER, broker, group).isPresent());
    }

    /**
     * Reserves bytes of a group's files.
     *
     * @param bytesWanted 1 or more
     * @throws Refused OVERLOADED if the delay would exceed {@link #DELAY_MAX}; nothing is reserved then
     */
    public Grant reserve(GroupId group, int bytesWanted) {
        return rateOf(images.get(), side, self, group)
                .map(rate -> reserveAt(rate, bytesWanted))
                .orElseGet(() -> new Grant(bytesWanted, Duration.ZERO));
    }

    private synchronized Grant reserveAt(long rate, int bytesWanted) {
        long nowNanos = nanoTime.getAsLong();
        Throttler current = throttler;
        if (current == null || rate != bytesPerSecond) {
            current = new Throttler(rate, nowNanos);
            throttler = current;
            bytesPerSecond = rate;
        }
        if (current.reserve(0, nowNanos) > DELAY_MAX.toNanos()) {
            throw new Refused(
                    ErrorCode.OVERLOADED,
                    "too many copies wait for " + side.rateName + " " + rate + " of broker " + self
                            + "; try again, or raise it");
        }
        int bytes = Math.toIntExact(Math.min(bytesWanted, Math.max(1, rate / GRANTS_PER_SECOND)));
        return new Grant(bytes, Duration.ofNanos(current.reserve(bytes, nowNanos)));
    }

    /** Returns a broker's rate, 1 or more, if it has one and its replica of the group is throttled. */
    private static Optional<Long> rateOf(MetadataImage image, Side side, int broker, GroupId group) {
        return image.settings()
                .onBroker(broker, side.rateName)
                .filter(rate ->
                        image.topics().values().stream().anyMatch(topic -> isListed(topic, side, broker, group)))
                .map(rate -> Math.max(1, Long.parseLong(rate)));
    }

    private static boolean isListed(Topic topic, Side side, int broker, GroupId group) {
        String listed = side.replicasOf(topic);
        return !listed.isEmpty()
                && topic.partitions().stream()
                        .filter(partition -> partition.isOn(broker)
                                && topic.groupId(partition).equals(group))
                        .anyMatch(partition -> listed.equals("*")
                                || TextValues.itemsOf(listed).contains(partition.partition() + ":" + broker));
    }
}
