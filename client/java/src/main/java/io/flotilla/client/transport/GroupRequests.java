package io.flotilla.client.transport;

import io.flotilla.protocol.v1.GroupSubscription;

/** The requests that a group member sends on its stream to the coordinator. */
public interface GroupRequests {
    void heartbeat();

    /** @param assignmentVersion the version of the newest applied assignment */
    void acknowledge(int assignmentVersion);

    void subscribe(GroupSubscription subscription);

    /**
     * Leaves the group. The coordinator ends the stream once the member is removed.
     *
     * @param keepPlace whether a static member's partitions are kept for the next process with its instance id
     */
    void leave(boolean keepPlace);

    /** Ends the stream, not the membership. */
    void cancel();
}
