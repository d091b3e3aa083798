package io.flotilla.chaos.check.core;

import io.flotilla.chaos.history.Event;

/** One property of a history, checked event by event in time order. It reports to {@link Violations}. */
public interface Check {
    /**
     * Takes the next event. Sends and final reads are not passed here, but to {@code SendCheck} and {@code ReadCheck}.
     */
    void accept(Event event);

    /** Called after the last event. */
    default void end() {}
}
