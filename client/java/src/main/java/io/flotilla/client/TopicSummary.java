package io.flotilla.client;

/**
 * A topic in a list.
 *
 * @param topicId 32 hexadecimal digits; changes when a topic is deleted and recreated
 */
public record TopicSummary(String name, String topicId, int partitionCount, int replicationFactor) {}
