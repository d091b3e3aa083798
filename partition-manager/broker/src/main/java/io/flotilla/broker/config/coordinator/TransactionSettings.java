package io.flotilla.broker.config.coordinator;

import java.time.Duration;

/**
 * The settings of the transaction coordinator.
 *
 * @param timeoutMax the longest timeout that a producer may ask for
 * @param abortDelay from a transaction's timeout to its abort
 * @param idRetention how long an unused transactional id is kept
 * @param kafkaVersion the protocol that Kafka's clients are offered: 1, or 2 for KIP-890
 */
public record TransactionSettings(Duration timeoutMax, Duration abortDelay, Duration idRetention, int kafkaVersion) {}
