package io.flotilla.broker.replica;

import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Map;
import java.util.Optional;

/** The rule that only its mirror changes the records of a mirror topic, and that a mirror changes no other topic. */
public final class MirrorTopics {
    /** The detail of the errors, with the id of the topic's source. */
    public static final String SOURCE = "mirror_source_topic_id";

    private MirrorTopics() {}

    /** @throws Refused CONFLICT for a mirror topic */
    public static void requireWritable(Topic topic) {
        topic.mirrorSource().ifPresent(source -> {
            throw new Refused(
                    ErrorCode.CONFLICT,
                    "topic '" + topic.name()
                            + "' is a read-only mirror of a topic in another cluster; write to that cluster, or"
                            + " make the topic writable with 'flotilla mirror promote'",
                    Map.of("topic", topic.name(), SOURCE, source));
        });
    }

    /** @throws Refused CONFLICT unless the topic mirrors this source */
    public static void requireMirrorOf(Topic topic, String sourceTopicId) {
        if (!topic.mirrorSource().equals(Optional.of(sourceTopicId))) {
            throw new Refused(
                    ErrorCode.CONFLICT,
                    "topic '" + topic.name() + "' does not mirror the topic with the id " + sourceTopicId
                            + "; it was promoted or recreated",
                    Map.of("topic", topic.name(), SOURCE, topic.mirrorSource().orElse("")));
        }
    }
}
