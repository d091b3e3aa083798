package io.flotilla.client;

import java.time.Duration;
import java.time.Instant;

/**
 * A deleted topic that {@link Admin#undeleteTopic} can restore.
 *
 * @param topic the topic as it was
 * @param deletedAt when it was deleted
 * @param purgeAt when its records will be purged
 * @param timeLeft the time until then, by the responding broker's clock; zero if the purge is due
 */
public record DeletedTopic(TopicSummary topic, Instant deletedAt, Instant purgeAt, Duration timeLeft) {}
