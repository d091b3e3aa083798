/** Tests of real Raft members over the in-memory network, with scripted and seeded faults. */
@NullMarked
package io.flotilla.simulation.raft;

import org.jspecify.annotations.NullMarked;
