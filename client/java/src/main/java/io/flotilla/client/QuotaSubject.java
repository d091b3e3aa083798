package io.flotilla.client;

import java.util.Optional;

/**
 * A quota is for a user, a client id, or the two together. Only Kafka's clients have client ids.
 *
 * @param user     empty for all users together
 * @param clientId empty for all client ids together
 */
public record QuotaSubject(Optional<String> user, Optional<String> clientId) {
    /** As a name, this means each one that has no quota of its own. */
    public static final String DEFAULT = "";

    public static QuotaSubject ofUser(String name) {
        return new QuotaSubject(Optional.of(name), Optional.empty());
    }

    public static QuotaSubject ofClientId(String id) {
        return new QuotaSubject(Optional.empty(), Optional.of(id));
    }

    public QuotaSubject withClientId(String id) {
        return new QuotaSubject(user, Optional.of(id));
    }
}
