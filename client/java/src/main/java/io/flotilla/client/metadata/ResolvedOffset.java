package io.flotilla.client.metadata;

/**
 * The offset that a position resolves to.
 *
 * @param topicId the id of the topic in which it was resolved, 32 hexadecimal digits
 */
public record ResolvedOffset(long offset, String topicId) {}
