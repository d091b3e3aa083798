package io.flotilla.metadata.access;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds all quotas and finds the one that applies to a caller. */
public final class Quotas {
    public static final Quotas NONE = new Quotas(new TreeMap<>());

    private static final Optional<String> DEFAULT = Optional.of("");

    private final SortedMap<QuotaSubject, Map<QuotaKey, Long>> limits;

    /**
     * A limit that all callers of one subject share.
     *
     * @param sharedBy has the caller's own names where the quota has defaults
     */
    public record Limit(QuotaSubject sharedBy, long value) {}

    private Quotas(SortedMap<QuotaSubject, Map<QuotaKey, Long>> limits) {
        this.limits = Collections.unmodifiableSortedMap(limits);
    }

    /** Returns every subject that has a limit. */
    public SortedMap<QuotaSubject, Map<QuotaKey, Long>> all() {
        return limits;
    }

    public boolean isEmpty() {
        return limits.isEmpty();
    }

    /**
     * Finds a caller's limit by Kafka's precedence, for each key separately. The user's own quotas come first, then the
     * default user's, then those without a user. Within each of these, the order is the client id, the default client
     * id, and no client id.
     */
    public Optional<Limit> limitOf(QuotaKey key, String user, String clientId) {
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        for (Optional<String> ofUser : candidatesFor(user)) {
            for (Optional<String> ofClient : candidatesFor(clientId)) {
                Long value = limits.getOrDefault(new QuotaSubject(ofUser, ofClient), Map.of())
                        .get(key);
                if (value != null) {
                    QuotaSubject sharedBy = new QuotaSubject(ofUser.map(any -> user), ofClient.map(any -> clientId));
                    return Optional.of(new Limit(sharedBy, value));
                }
            }
        }
        return Optional.empty();
    }

    private static List<Optional<String>> candidatesFor(String name) {
        return List.of(Optional.of(name), DEFAULT, Optional.empty());
    }

    /**
     * Returns the quotas with the limits of these subjects replaced, or this object if the map is empty. A subject
     * without limits is removed.
     */
    public Quotas with(Map<QuotaSubject, Map<QuotaKey, Long>> replaced) {
        if (replaced.isEmpty()) {
            return this;
        }
        SortedMap<QuotaSubject, Map<QuotaKey, Long>> changed = new TreeMap<>(limits);
        replaced.forEach((subject, values) -> {
            if (values.isEmpty()) {
                changed.remove(subject);
            } else {
                changed.put(subject, Collections.unmodifiableMap(new TreeMap<>(values)));
            }
        });
        return new Quotas(changed);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Quotas that && limits.equals(that.limits);
    }

    @Override
    public int hashCode() {
        return limits.hashCode();
    }

    @Override
    public String toString() {
        return limits.size() + " quotas";
    }
}
