package io.flotilla.broker.group;

import java.util.Optional;

/** The coordinator's handle on a member's stream. Every method returns at once and may be called by any thread. */
public interface MemberSession {
    /** Signals that the member's state may have changed, or that it was removed. */
    void membershipChanged();

    /** Signals that another stream of the member has replaced this one. */
    void replaced();

    /**
     * Signals that this broker is no longer the coordinator.
     *
     * @param leader broker id of the next coordinator, if it is known
     */
    void moved(Optional<Integer> leader);
}
