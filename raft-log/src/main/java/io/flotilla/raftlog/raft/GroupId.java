package io.flotilla.raftlog.raft;

import java.util.UUID;

/** Identifies a Raft group on all brokers. */
public record GroupId(UUID value) {
    @Override
    public String toString() {
        return value.toString();
    }
}
