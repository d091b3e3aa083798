/**
 * {@code deploy/quickstart}: a cluster, real data, a broker killed in the middle, and a judgement, in half a minute.
 * {@link io.flotilla.chaos.quickstart.Quickstart} is the entry point, {@link io.flotilla.chaos.quickstart.Demonstration}
 * tells the story, {@link io.flotilla.chaos.quickstart.LineInput} is what it sends,
 * {@link io.flotilla.chaos.quickstart.LineHistory} what is judged, {@link io.flotilla.chaos.quickstart.Report} what it prints.
 */
@NullMarked
package io.flotilla.chaos.quickstart;

import org.jspecify.annotations.NullMarked;
