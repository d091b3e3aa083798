package io.flotilla.client;

import java.util.Optional;

/**
 * Whom a quota applies to: a user, a client id, or a combination of both. Only Kafka's clients have client ids.
 *
 * @param user empty if all users share the quota
 * @param clientId empty if all client ids share the quota
 */
public record QuotaSubject(Optional<String> user, Optional<String> clientId) {
    /** The name that matches each user or client id without a quota of its own. */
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
