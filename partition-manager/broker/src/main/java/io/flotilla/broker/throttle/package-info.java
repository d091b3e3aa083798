/**
 * Kafka's replication throttles, which limit the copying of replicas between brokers. A throttled new replica copies
 * segment files instead of the Raft log, so that no commit ever waits for a throttle (ADR 0030).
 */
@NullMarked
package io.flotilla.broker.throttle;

import org.jspecify.annotations.NullMarked;
