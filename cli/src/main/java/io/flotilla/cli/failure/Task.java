package io.flotilla.cli.failure;

/** A command that can describe what it does, for use in its error messages. */
public interface Task {

    /** Completes the sentence "cannot …", for instance {@code create topic orders}. */
    String task();
}
