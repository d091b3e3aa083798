/**
 * The undo journal of a run. {@link io.flotilla.chaos.fault.journal.Journal} records each action before it is done, and
 * {@link io.flotilla.chaos.fault.journal.Cleanup} undoes what a killed harness has left.
 */
@NullMarked
package io.flotilla.chaos.fault.journal;

import org.jspecify.annotations.NullMarked;
