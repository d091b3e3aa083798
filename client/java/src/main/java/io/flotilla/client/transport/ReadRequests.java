package io.flotilla.client.transport;

import io.flotilla.client.TopicPartition;

/** The requests that a consumer sends on a read stream. */
public interface ReadRequests {
    /** @param totalBytes the total bytes that the broker may send since the stream was opened */
    void grant(long totalBytes);

    /**
     * Starts reading a partition.
     *
     * @param topicId the id of the offset's topic, 32 hexadecimal digits; empty for whichever topic has the name
     * @param offset the offset of the first record to read
     * @param assignmentId echoed in the responses, so that responses to an earlier assignment can be recognized
     */
    void assign(TopicPartition partition, String topicId, long offset, long assignmentId);

    void unassign(TopicPartition partition);

    /** Ends the stream. */
    void cancel();
}
