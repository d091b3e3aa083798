/**
 * The cluster time, the only clock by which stored data is deleted, expired or replaced. A machine's wall clock can
 * jump by years; a {@link io.flotilla.raftlog.clock.SteadyClock} cannot, so all expiry uses one. On every broker it is
 * a {@link io.flotilla.raftlog.clock.ClusterClock}, which follows the clock of the metadata leader.
 */
@NullMarked
package io.flotilla.raftlog.clock;

import org.jspecify.annotations.NullMarked;
