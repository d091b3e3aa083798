package io.flotilla.metadata.access;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A user can log in by a password. Who logs in by a certificate needs no such record.
 *
 * @param keys of one mechanism or of both
 */
public record User(String name, Map<ScramMechanism, ScramKeys> keys) {
    public User {
        keys = Collections.unmodifiableMap(new TreeMap<>(keys));
    }

    @Override
    public String toString() {
        return "user " + name;
    }
}
