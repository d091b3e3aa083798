package io.flotilla.metadata.access;

import java.util.Comparator;
import java.util.Optional;

/**
 * The entity that a quota applies to: a user, a client id, or both. The empty name is Kafka's {@code <default>}, which
 * applies to each entity without its own quota. Subjects are ordered by user, then by client id, an absent one first.
 */
public record QuotaSubject(Optional<String> user, Optional<String> clientId) implements Comparable<QuotaSubject> {
    private static final Comparator<Optional<String>> NAMES =
            Comparator.<Optional<String>, Boolean>comparing(Optional::isPresent).thenComparing(name -> name.orElse(""));

    private static final Comparator<QuotaSubject> ORDER =
            Comparator.comparing(QuotaSubject::user, NAMES).thenComparing(QuotaSubject::clientId, NAMES);

    @Override
    public int compareTo(QuotaSubject other) {
        return ORDER.compare(this, other);
    }
}
