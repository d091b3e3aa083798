package io.flotilla.raftlog.link;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Disconnects a host from its peers, which then elect other leaders as if its process had died. To Raft this is a network
 * partition, so it needs no member's lock and no write.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class LinkIsolation implements LinkObserver {
    private final LinkObserver next;
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private volatile boolean isolated;

    /** @param next is notified of every connection too */
    public LinkIsolation(LinkObserver next) {
        this.next = next;
    }

    /** Sets whether all present and future connections are reset. */
    public void setIsolated(boolean isolated) {
        this.isolated = isolated;
        if (isolated) {
            links.forEach(Link::reset);
        }
    }

    @Override
    public boolean isIsolated() {
        return isolated;
    }

    @Override
    public void opened(Link link) {
        links.add(link);
        next.opened(link);
        if (isolated) {
            link.reset();
        }
    }

    @Override
    public void closed(Link link) {
        links.remove(link);
        next.closed(link);
    }
}
