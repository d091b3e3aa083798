/**
 * {@code deploy/quickstart}: starts a cluster, sends real data, kills a broker halfway through and checks the result,
 * in half a minute. {@link io.flotilla.chaos.quickstart.Quickstart} is the entry point and
 * {@link io.flotilla.chaos.quickstart.Demonstration} the scenario. {@link io.flotilla.chaos.quickstart.LineInput} is
 * what it sends, {@link io.flotilla.chaos.quickstart.LineHistory} what is checked, and
 * {@link io.flotilla.chaos.quickstart.Report} what it prints.
 */
@NullMarked
package io.flotilla.chaos.quickstart;

import org.jspecify.annotations.NullMarked;
