/**
 * The rules of health checks. {@link io.flotilla.broker.health.ReplicaHealth} evaluates one replica and
 * {@link io.flotilla.broker.health.PartitionStatus} a partition; both are pure. A {@link io.flotilla.broker.health.HealthReport}
 * is the result of the checks that components add to {@link io.flotilla.broker.health.BrokerHealth}.
 * A component that detects a problem of the whole broker raises an {@link io.flotilla.broker.health.Alarm} there.
 */
@NullMarked
package io.flotilla.broker.health;

import org.jspecify.annotations.NullMarked;
