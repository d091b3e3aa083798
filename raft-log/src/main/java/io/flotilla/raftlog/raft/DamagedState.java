package io.flotilla.raftlog.raft;

import java.io.IOException;

/** Thrown when a state machine cannot open because its files are corrupt. A snapshot from another member repairs it. */
public final class DamagedState extends IOException {
    private static final long serialVersionUID = 1;

    private final transient LogPosition durable;

    /** @param durable the position up to which the state was durable, {@link LogPosition#NONE} if unknown */
    public DamagedState(String message, LogPosition durable, Throwable cause) {
        super(message, cause);
        this.durable = durable;
    }

    public LogPosition durable() {
        return durable;
    }
}
