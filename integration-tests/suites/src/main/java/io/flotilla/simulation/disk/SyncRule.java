package io.flotilla.simulation.disk;

/**
 * Decides the outcome of each sync. An honest disk performs them all; other rules inject bugs to verify that a
 * simulation detects them.
 */
@FunctionalInterface
public interface SyncRule {
    SyncRule HONEST = (name, directory) -> Outcome.DONE;

    /** The outcome of one sync. The call returns normally in all cases but {@link #REFUSED}. */
    enum Outcome {
        DONE,
        DROPPED,
        /** Performed together with the next sync of a directory. */
        DELAYED,
        /** Fails with an error. A rule that then drops later syncs behaves like Linux. */
        REFUSED
    }

    /**
     * @param name the name of the file or directory, without its parents
     * @param directory whether it is a directory
     */
    Outcome of(String name, boolean directory);
}
