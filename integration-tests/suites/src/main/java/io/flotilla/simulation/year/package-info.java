/**
 * A year in the life of one broker, in simulated time, compared with an exact model.
 *
 * <p>{@link io.flotilla.simulation.year.YearSimulation} wires the parts. {@code SimulatedBroker} runs the product's partitions,
 * metadata, group coordinator, topic purger and cluster clock; {@code SingleVoterLog} takes the place of Raft. {@code Timeline}
 * orders all events and is the source of the broker's wall and monotonic time.
 *
 * <p>{@code TopicWorkload}, {@code TopicChurn} and {@code GroupWorkload} act as clients and keep the model. {@code FaultInjector} restarts
 * the broker and sets its wall clock wrong. The model never reads the cluster clock: it records a {@code Moment} of real time for
 * everything that will expire, and {@code Lifetime} states how early and how late that may happen. {@code SizeChecker} checks that
 * sizes level off.
 *
 * <p>Threading: a simulation is confined to one thread. Equal seeds give equal runs, except for the sizes of RocksDB's files and of the object store.
 */
@NullMarked
package io.flotilla.simulation.year;

import org.jspecify.annotations.NullMarked;
