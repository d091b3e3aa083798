package io.flotilla.raftlog.index;

import java.io.IOException;

/** The index has failed too often to be rebuilt again now. No log data is lost. */
public final class FailedIndex extends IOException {
    private static final long serialVersionUID = 1;

    public FailedIndex(String message, Throwable cause) {
        super(message, cause);
    }
}
