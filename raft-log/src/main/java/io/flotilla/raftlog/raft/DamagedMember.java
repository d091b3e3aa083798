package io.flotilla.raftlog.raft;

import java.io.IOException;

/**
 * Thrown when a member's log, vote or configuration is lost or corrupt, so that it must not vote again as the same
 * peer. After its removal from the group it can rejoin with empty hard state; see {@link RaftHost#rejoin}.
 */
public sealed class DamagedMember extends IOException permits DivergedMember {
    private static final long serialVersionUID = 1;

    public DamagedMember(String message) {
        super(message);
    }

    public DamagedMember(String message, Throwable cause) {
        super(message, cause);
    }
}
