/** What a Raft group may expect of its transport, as tests that every transport must pass. */
@NullMarked
package io.flotilla.simulation.conformance;

import org.jspecify.annotations.NullMarked;
