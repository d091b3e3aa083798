package io.flotilla.raftlog.raft.ratis.wal.model;

/** A state that the protocol must never reach. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    Violation(String message) {
        super(message);
    }

    Violation(String message, Violation cause) {
        super(message, cause);
    }
}
