package io.flotilla.client;

import java.util.List;

/**
 * A user has a password for these mechanisms.
 *
 * @param mechanisms SCRAM-SHA-256 and SCRAM-SHA-512, or the one for which Kafka's tools have set a password
 */
public record UserSummary(String name, List<String> mechanisms) {
    public UserSummary {
        mechanisms = List.copyOf(mechanisms);
    }
}
