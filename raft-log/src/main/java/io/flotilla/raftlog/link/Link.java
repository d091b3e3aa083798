package io.flotilla.raftlog.link;

/**
 * The local end of a TCP connection, for fault injection and isolation.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public interface Link {
    /** Whether this end opened the connection. */
    boolean isDialed();

    /** Port of this end. */
    int localPort();

    /** Port of the other end. */
    int remotePort();

    /**
     * Stops all traffic, as if every packet were lost. Data from either side stays in buffers until {@link #release}. A
     * connection that is closed meanwhile stays closed.
     */
    void hold();

    /** Resumes traffic after {@link #hold}. Does nothing if the link is not held. */
    void release();

    /** Resets the connection, as the operating system does for a killed process. */
    void reset();
}
