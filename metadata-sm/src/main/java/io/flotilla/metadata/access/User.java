package io.flotilla.metadata.access;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A user with a password. A user who authenticates with a certificate needs no such record.
 *
 * @param keys the credentials for one or both mechanisms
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
