package io.flotilla.metadata;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.raftlog.partition.rules.RetentionSettings;
import io.flotilla.raftlog.raft.GroupId;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import lombok.With;

/**
 * A topic.
 *
 * @param id distinguishes successive topics with the same name
 * @param layers its settings
 * @param partitions partition n at index n
 * @param pinned whether an operator chose the order of its replicas, so that leader balancing leaves it alone
 */
@CheckReturnValue
public record Topic(
        UUID id,
        String name,
        @With int replicationFactor,
        @With LayeredConfig layers,
        @With List<PartitionAssignment> partitions,
        @With boolean pinned) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1," + Limits.TOPIC_NAME_LENGTH_MAX + "}");

    public Topic {

        partitions = List.copyOf(partitions);
        for (int index = 0; index < partitions.size(); index++) {
            if (partitions.get(index).partition() != index) {
                throw new IllegalArgumentException("topic " + name + " has partition "
                        + partitions.get(index).partition() + " where " + index + " belongs");
            }
        }
    }

    /** Creates a topic that the cluster has placed and that has only settings of its own. */
    public Topic(
            UUID id,
            String name,
            int replicationFactor,
            Map<String, String> config,
            List<PartitionAssignment> partitions) {
        this(id, name, replicationFactor, LayeredConfig.of(config, Set.of(), 0), partitions, false);
    }

    /** Returns whether the text is a valid topic name. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches() && !text.equals(".") && !text.equals("..");
    }

    /** Returns the id as it is shown to users: 32 hexadecimal digits. */
    public String idText() {
        return idText(id);
    }

    /** Formats an id for users: 32 lower-case hexadecimal digits. */
    public static String idText(UUID id) {
        HexFormat digits = HexFormat.of();
        return digits.toHexDigits(id.getMostSignificantBits()) + digits.toHexDigits(id.getLeastSignificantBits());
    }

    /** Returns the settings that are stored with the topic, sorted by name; see {@link TopicConfig}. */
    public Map<String, String> config() {
        return layers.stored();
    }

    /** Returns the settings in force, which include the cluster's defaults. It is the same map until they change. */
    public Map<String, String> effectiveConfig() {
        return layers.effective();
    }

    /** Returns the topic with these defaults of the cluster. */
    public Topic inheriting(Map<String, String> clusterDefaults) {
        return clusterDefaults.equals(layers.clusterDefaults()) ? this : withLayers(layers.inheriting(clusterDefaults));
    }

    public RetentionSettings retention() {
        return TopicConfig.retentionOf(effectiveConfig());
    }

    public CleanupSettings cleanup() {
        return TopicConfig.cleanupOf(effectiveConfig());
    }

    public boolean isCompacted() {
        return TextSetting.hasPolicy(effectiveConfig(), TextSetting.COMPACT);
    }

    /** Returns the size limits that its partitions should have now. */
    public PartitionSettings settings() {
        return TopicConfig.settingsOf(effectiveConfig());
    }

    /** Returns the largest batch that it accepts, in bytes. Unlike the limit in {@link #settings}, it can be below 1 KiB. */
    public int batchBytesMax() {
        return Math.toIntExact(Math.min(
                TopicConfig.MAX_MESSAGE_BYTES.in(effectiveConfig()), settings().batchBytesMax()));
    }

    /** Returns the size limits with which a replica is created; see {@link LayeredConfig#initialSegmentBytes}. */
    public PartitionSettings initialSettings() {
        int segmentBytes =
                layers.initialSegmentBytes() == 0 ? TopicConfig.segmentBytesOf(config()) : layers.initialSegmentBytes();
        return new PartitionSettings(
                segmentBytes, Math.min(segmentBytes, settings().batchBytesMax()));
    }

    /**
     * @param partition 0 or more; need not exist
     */
    public PartitionId partitionId(int partition) {
        return new PartitionId(id, partition);
    }

    /** The Raft group of a partition's present incarnation. */
    public GroupId groupId(PartitionAssignment assignment) {
        return partitionId(assignment.partition()).groupId(assignment.incarnation());
    }

    public Optional<PartitionAssignment> partition(int partition) {
        return partition >= 0 && partition < partitions.size()
                ? Optional.of(partitions.get(partition))
                : Optional.empty();
    }
}
