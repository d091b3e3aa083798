/**
 * The suite {@code pairs} injects a fault at seeded delays after ordinary events. A {@code PairsScenario} has one fault and many
 * partitions, each with its own event and delay from the {@code Schedule}. {@code EventDriver} causes the events, and {@code
 * ClusterProbe} observes that they happened.
 */
@NullMarked
package io.flotilla.suite.pairs;

import org.jspecify.annotations.NullMarked;
