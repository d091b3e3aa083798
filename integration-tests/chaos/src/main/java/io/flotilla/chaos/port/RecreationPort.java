package io.flotilla.chaos.port;

import java.time.Duration;
import java.util.List;

/** What a client needs, besides the other ports, to recreate a topic and to keep reading it. */
public interface RecreationPort {
    /** Returns the id of the topic that has this name. The response may be stale. */
    CallResult<String> topicId(String topic);

    /** Deletes a topic by its id, so that a delayed request cannot delete its successor. */
    CallResult<Boolean> deleteById(String topicId);

    /** Joins a group as a member that commits automatically, and resets an invalid offset to the earliest one. */
    Subscriber subscribe(String group, String topic);

    /** A group member that the application only polls. Closing its {@link ClientPort} ends it. */
    interface Subscriber {
        List<ReceivedRecord> poll(Duration timeout);
    }
}
