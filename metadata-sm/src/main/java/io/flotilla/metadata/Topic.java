package io.flotilla.metadata;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.raftlog.partition.rules.RetentionSettings;
import io.flotilla.raftlog.raft.GroupId;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import lombok.With;

/**
 * A topic.
 *
 * @param id distinguishes successive topics with the same name
 * @param config the explicit settings, sorted by name; the others have their defaults, see {@link TopicConfig}
 * @param partitions partition n at index n
 */
@CheckReturnValue
public record Topic(
        UUID id,
        String name,
        @With int replicationFactor,
        @With Map<String, String> config,
        @With List<PartitionAssignment> partitions) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1," + Limits.TOPIC_NAME_LENGTH_MAX + "}");

    public Topic {
        config = Collections.unmodifiableMap(new TreeMap<>(config));
        partitions = List.copyOf(partitions);
        for (int index = 0; index < partitions.size(); index++) {
            if (partitions.get(index).partition() != index) {
                throw new IllegalArgumentException("topic " + name + " has partition "
                        + partitions.get(index).partition() + " where " + index + " belongs");
            }
        }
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

    public RetentionSettings retention() {
        return TopicConfig.retentionOf(config);
    }

    public CleanupSettings cleanup() {
        return TopicConfig.cleanupOf(config);
    }

    public boolean isCompacted() {
        return TextSetting.hasPolicy(config, TextSetting.COMPACT);
    }

    public PartitionSettings settings() {
        return TopicConfig.settingsOf(config);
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
