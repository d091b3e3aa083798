/**
 * The suite {@code catch-up} restarts a broker after the others have purged the Raft entries that it lacks, so that it
 * must fetch a replica's files, Flotilla's form of InstallSnapshot. {@code CatchUpScenario} measures the bytes and the
 * time.
 */
@NullMarked
package io.flotilla.suite.catchup;

import org.jspecify.annotations.NullMarked;
