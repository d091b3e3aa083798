package io.flotilla.raftlog.link;

/**
 * Notified of every connection of a host.
 *
 * <p>Threading: called on the connections' event loops; must be fast and must not throw.
 */
public interface LinkObserver {
    /** The observer of a host without fault injection or isolation. */
    LinkObserver NONE = new LinkObserver() {
        @Override
        public void opened(Link link) {}

        @Override
        public void closed(Link link) {}
    };

    /** Returns whether the host must not reach its peers, for a transport that cannot report its connections. */
    default boolean isIsolated() {
        return false;
    }

    /** Reports a new connection before any data is sent. If the link is held here, none is sent. */
    void opened(Link link);

    /** Reports a closed connection, once for each {@link #opened}. */
    void closed(Link link);
}
