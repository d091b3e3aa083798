package io.flotilla.archive.store;

import java.io.IOException;

/** A failure of an object store. The message names the store and the remedy, and never has a secret. */
public class StoreException extends IOException {
    private static final long serialVersionUID = 1L;

    public StoreException(String message) {
        super(message);
    }

    public StoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
