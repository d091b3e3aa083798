package io.flotilla.raftlog.raft.ratis.net;

import java.util.Optional;

/**
 * A priority class of messages with its own connection, which avoids head-of-line blocking between the classes. The
 * codes are part of the wire format.
 */
public enum Lane {
    /** AppendEntries requests with entries, and their responses. */
    BULK(1),
    /** Small messages that elections and leases depend on: votes, heartbeats, ReadIndex and leadership transfers. */
    URGENT(2);

    private final int code;

    Lane(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    static Optional<Lane> ofCode(int code) {
        return switch (code) {
            case 1 -> Optional.of(BULK);
            case 2 -> Optional.of(URGENT);
            default -> Optional.empty();
        };
    }
}
