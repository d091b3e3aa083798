package io.flotilla.raftlog.raft;

import java.io.IOException;

/**
 * Reports that a member has stopped on its own, for a reason other than a disk failure or a request. Its files are in
 * the same condition as after a process crash. {@link RaftHost#suspend} and {@link RaftHost#resume} restart it, with
 * the same checks as at startup.
 */
public final class StoppedMember extends IOException {
    private static final long serialVersionUID = 1;

    public StoppedMember(String message) {
        super(message);
    }

    public StoppedMember(String message, Throwable cause) {
        super(message, cause);
    }
}
