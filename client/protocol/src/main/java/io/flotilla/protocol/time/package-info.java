/**
 * The clock with which clients and brokers measure leases and sessions: {@link io.flotilla.protocol.time.LeaseClock}.
 * It includes the time during which a machine was suspended. {@link io.flotilla.protocol.time.Backoff} computes
 * their delays between retries.
 */
@NullMarked
package io.flotilla.protocol.time;

import org.jspecify.annotations.NullMarked;
