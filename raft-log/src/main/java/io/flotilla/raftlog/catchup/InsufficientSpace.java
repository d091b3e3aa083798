package io.flotilla.raftlog.catchup;

import java.io.IOException;

/** Thrown when a fetch does not fit on the disk. */
public final class InsufficientSpace extends IOException {
    private static final long serialVersionUID = 1;

    InsufficientSpace(String message) {
        super(message);
    }
}
