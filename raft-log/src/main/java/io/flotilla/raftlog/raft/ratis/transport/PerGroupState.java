package io.flotilla.raftlog.raft.ratis.transport;

import java.util.UUID;

/** A transport that keeps state for each group and must be notified when a group's member is removed. */
public interface PerGroupState {
    /** Drops the group's state. A later message for the group creates it again. */
    void forget(UUID group);
}
