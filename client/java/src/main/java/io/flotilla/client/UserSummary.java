package io.flotilla.client;

import java.util.List;

/**
 * A user and the SASL mechanisms for which it has a password.
 *
 * @param mechanisms SCRAM-SHA-256 and SCRAM-SHA-512, or only the one for which Kafka's tools have set a password
 */
public record UserSummary(String name, List<String> mechanisms) {
    public UserSummary {
        mechanisms = List.copyOf(mechanisms);
    }
}
