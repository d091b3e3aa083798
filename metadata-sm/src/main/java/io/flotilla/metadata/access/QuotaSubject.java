package io.flotilla.metadata.access;

import java.util.Comparator;
import java.util.Optional;

/**
 * Says whom a quota is for: a user, a client id, or the two together. The empty name is Kafka's {@code <default>}, which
 * means each one without a quota of its own. Subjects are ordered by user, then by client id, an absent one first.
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
