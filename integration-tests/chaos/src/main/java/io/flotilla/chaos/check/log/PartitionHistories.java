package io.flotilla.chaos.check.log;

import io.flotilla.chaos.history.Event.TopicUsed;
import io.flotilla.chaos.history.PartitionName;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All partitions of a history, and the settings of their topics. */
public final class PartitionHistories {
    private final SpillFile spillFile;
    private final Map<PartitionName, PartitionHistory> states = new LinkedHashMap<>();
    private final Map<String, TopicUsed> topics = new HashMap<>();

    public PartitionHistories(SpillFile spillFile) {
        this.spillFile = spillFile;
    }

    public PartitionHistory of(PartitionName partition) {
        PartitionHistory state = states.get(partition);
        if (state == null) {
            state = new PartitionHistory(partition, spillFile);
            states.put(partition, state);
        }
        return state;
    }

    public Collection<PartitionHistory> all() {
        return states.values();
    }

    public void accept(TopicUsed topic) {
        topics.put(topic.topic(), topic);
    }

    /** The topics that workloads have used. */
    Collection<TopicUsed> topics() {
        return topics.values();
    }

    /** A setting of a partition's topic, null if it has none. */
    @Nullable
    String setting(PartitionName partition, String name) {
        TopicUsed topic = topics.get(partition.topic());
        return topic == null ? null : topic.settings().get(name);
    }

    boolean isCompacted(PartitionName partition) {
        String policy = setting(partition, "cleanup.policy");
        return policy != null && policy.contains("compact");
    }

    /** Whether records may vanish from the beginning of a partition, by age, by size, or because somebody asked. */
    boolean mayAdvanceLogStart(PartitionHistory partition) {
        return partition.trimRequestedMax >= 0
                || setting(partition.name, "retention.ms") != null
                || setting(partition.name, "retention.bytes") != null;
    }
}
