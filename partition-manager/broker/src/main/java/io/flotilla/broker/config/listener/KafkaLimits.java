package io.flotilla.broker.config.listener;

import java.time.Duration;

/**
 * The limits of all Kafka listeners together.
 *
 * @param requestBytesMax largest request; a larger one closes its connection
 * @param requestsMax requests in flight on one connection
 * @param connectionsMax open connections; further ones wait
 * @param connectionsPerIpMax open connections from one address
 * @param idleMax idle time after which a connection closes; zero for never
 * @param fetchBytesMax largest fetch response, except that its first batch may be larger
 * @param fetchInFlightBytesMax bytes of records that clients have not read yet, for the whole broker
 * @param fetchSessionsMax fetch sessions; 0 for none
 */
public record KafkaLimits(
        int requestBytesMax,
        int requestsMax,
        int connectionsMax,
        int connectionsPerIpMax,
        Duration idleMax,
        int fetchBytesMax,
        int fetchInFlightBytesMax,
        int fetchSessionsMax) {}
