package io.flotilla.mirror.source;

import io.flotilla.client.TopicPartition;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A topic of the source.
 *
 * @param id 32 hexadecimal digits; {@link #NO_ID} from Kafka before 2.8, whose recreated topics can be recognized only by their records
 * @param readable whether the login may read it, as far as the source says
 */
public record SourceTopic(String name, String id, int partitionCount, boolean readable) {
    public static final String NO_ID = "0".repeat(32);

    public List<TopicPartition> partitions() {
        return IntStream.range(0, partitionCount)
                .mapToObj(number -> new TopicPartition(name, number))
                .toList();
    }
}
