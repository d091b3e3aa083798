package io.flotilla.metadata.store;

import java.io.IOException;

/** A frame is corrupt. */
final class CorruptFrame extends IOException {
    private static final long serialVersionUID = 1;

    CorruptFrame(String message) {
        super(message);
    }
}
