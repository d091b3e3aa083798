package io.flotilla.metadata;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a topic, in layers. The topic's own value overrides the cluster's default, which overrides the default
 * of the broker that created the topic. Immutable.
 */
@CheckReturnValue
public final class LayeredConfig {
    private final Map<String, String> stored;
    private final Set<String> brokerKeys;
    private final int initialSegmentBytes;
    private final Map<String, String> clusterDefaults;
    private final Map<String, String> effective;

    private LayeredConfig(
            Map<String, String> stored,
            Set<String> brokerKeys,
            int initialSegmentBytes,
            Map<String, String> clusterDefaults) {
        this.stored = Collections.unmodifiableMap(new TreeMap<>(stored));
        this.brokerKeys =
                Set.copyOf(brokerKeys.stream().filter(stored::containsKey).toList());
        this.initialSegmentBytes = initialSegmentBytes;
        this.clusterDefaults = clusterDefaults;
        this.effective = clusterDefaults.isEmpty() ? this.stored : merged(stored, brokerKeys, clusterDefaults);
    }

    /** Takes the parts that are stored with a topic; the accessors describe them. */
    public static LayeredConfig of(Map<String, String> stored, Set<String> brokerKeys, int initialSegmentBytes) {
        return new LayeredConfig(stored, brokerKeys, initialSegmentBytes, Map.of());
    }

    private static Map<String, String> merged(
            Map<String, String> stored, Set<String> brokerKeys, Map<String, String> clusterDefaults) {
        Map<String, String> all = new TreeMap<>(stored);
        all.keySet().removeIf(key -> brokerKeys.contains(key) && clusterDefaults.containsKey(key));
        clusterDefaults.forEach(all::putIfAbsent);
        return Collections.unmodifiableMap(all);
    }

    /** Returns the topic's own values and the broker's defaults, sorted by name. */
    public Map<String, String> stored() {
        return stored;
    }

    /** Returns the names of the stored values that are a broker's defaults. Below feature level 5 none is marked. */
    public Set<String> brokerKeys() {
        return brokerKeys;
    }

    /**
     * Returns the segment size with which every replica starts its log, or 0 if that is still the stored one. A new
     * replica replays the log from the first entry, and must roll its segments where the others did.
     */
    public int initialSegmentBytes() {
        return initialSegmentBytes;
    }

    /** Returns the cluster's defaults. They are not stored with the topic; its image adds them. */
    public Map<String, String> clusterDefaults() {
        return clusterDefaults;
    }

    /** Returns the values in force. Settings that are absent have their built-in defaults. */
    public Map<String, String> effective() {
        return effective;
    }

    /** Returns whether the topic itself sets a value. */
    public boolean isOwn(String key) {
        return stored.containsKey(key) && !brokerKeys.contains(key);
    }

    /** Returns whether the value in force is the cluster's default. */
    public boolean isInherited(String key) {
        return clusterDefaults.containsKey(key) && !isOwn(key);
    }

    /** Returns the settings with other stored values. The initial segment size stays what it was. */
    public LayeredConfig withStored(Map<String, String> changed, Set<String> changedBrokerKeys) {
        int before = segmentBytesOf(stored);
        boolean resized = initialSegmentBytes == 0 && before != segmentBytesOf(changed);
        return new LayeredConfig(changed, changedBrokerKeys, resized ? before : initialSegmentBytes, clusterDefaults);
    }

    static int segmentBytesOf(Map<String, String> config) {
        return Math.toIntExact(Math.min(TopicConfig.SEGMENT_BYTES.numberIn(config), Limits.SEGMENT_BYTES_MAX));
    }

    LayeredConfig inheriting(Map<String, String> defaults) {
        return defaults.equals(clusterDefaults)
                ? this
                : new LayeredConfig(stored, brokerKeys, initialSegmentBytes, defaults);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LayeredConfig that
                && stored.equals(that.stored)
                && brokerKeys.equals(that.brokerKeys)
                && initialSegmentBytes == that.initialSegmentBytes
                && clusterDefaults.equals(that.clusterDefaults);
    }

    @Override
    public int hashCode() {
        return stored.hashCode();
    }

    @Override
    public String toString() {
        return effective.toString();
    }
}
