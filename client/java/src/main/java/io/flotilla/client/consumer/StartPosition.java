package io.flotilla.client.consumer;

import io.flotilla.client.Position;

/**
 * The position at which to start reading a partition.
 *
 * @param topicId the id of the intended topic, 32 hexadecimal digits; empty for whichever topic has the name. A caller
 *     that sets it must detect a recreated topic itself, and assign the partition again
 */
public record StartPosition(Position position, String topicId) {
    /** Returns a start position in whichever topic has the partition's name. */
    static StartPosition at(Position position) {
        return new StartPosition(position, "");
    }
}
