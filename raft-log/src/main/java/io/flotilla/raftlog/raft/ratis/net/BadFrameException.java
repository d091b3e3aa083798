package io.flotilla.raftlog.raft.ratis.net;

/** Thrown when the bytes on a connection violate the protocol. Only that connection is closed. */
final class BadFrameException extends Exception {
    private static final long serialVersionUID = 1;

    private final RejectionCounter.Reason reason;

    BadFrameException(RejectionCounter.Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    BadFrameException(RejectionCounter.Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    RejectionCounter.Reason reason() {
        return reason;
    }
}
