package io.flotilla.client;

import java.util.List;
import java.util.Map;

/**
 * A topic and its partitions.
 *
 * @param topicId 32 hexadecimal digits
 * @param config the explicit settings, by name
 * @param partitions sorted by number, from 0
 * @param defaults the effective values of all other settings, by name; empty from older brokers
 */
public record TopicDescription(
        String name,
        String topicId,
        int replicationFactor,
        Map<String, String> config,
        List<PartitionDescription> partitions,
        Map<String, String> defaults) {
    public TopicDescription {
        config = Map.copyOf(config);
        partitions = List.copyOf(partitions);
        defaults = Map.copyOf(defaults);
    }

    /** A topic whose defaults are unknown. */
    public TopicDescription(
            String name,
            String topicId,
            int replicationFactor,
            Map<String, String> config,
            List<PartitionDescription> partitions) {
        this(name, topicId, replicationFactor, config, partitions, Map.of());
    }

    public int partitionCount() {
        return partitions.size();
    }
}
