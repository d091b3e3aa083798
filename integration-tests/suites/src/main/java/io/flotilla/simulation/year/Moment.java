package io.flotilla.simulation.year;

/**
 * A point in simulated time.
 *
 * @param realMillis the true time, in milliseconds since the epoch
 * @param countedMillis the time that the cluster clock is obliged to have counted since the simulation began; outages are not part
 *     of it
 */
record Moment(long realMillis, long countedMillis) {}
