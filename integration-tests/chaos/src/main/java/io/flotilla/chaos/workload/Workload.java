package io.flotilla.chaos.workload;

/**
 * Clients that run from the workload's start until it is stopped. The caller closes it, which ends the clients and
 * closes their connections.
 */
public interface Workload extends AutoCloseable {
    /** Returns the name that {@code --workloads} takes, such as {@code W2} or {@code reads}. */
    String name();

    /**
     * Asks the clients to stop, and waits for a bounded time. Calls that are still pending get an unknown outcome in
     * {@link #close}.
     */
    void stop();

    /** Ends what is left, and closes connections. */
    @Override
    void close();
}
