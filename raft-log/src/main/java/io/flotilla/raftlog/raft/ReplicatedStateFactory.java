package io.flotilla.raftlog.raft;

import java.util.Optional;

/** Creates a group's state machine when its member is about to open. */
@FunctionalInterface
public interface ReplicatedStateFactory {
    /** Returns empty for an unknown group. Called each time the member opens; the host owns the result. */
    Optional<ReplicatedState> stateOf(GroupId id);
}
