package io.flotilla.metadata.access;

import java.util.Comparator;

/**
 * Allows or denies a user an operation on some resources. A rule can have any values; the state machine refuses bad
 * ones. Rules are ordered by their resources first.
 *
 * @param principal {@code User:<name>}, or {@code User:*} for everybody who has logged in
 * @param host      the IP address that the caller connects from, or {@code *} for any
 * @param name      of the resource; {@code *} without {@code prefixed} means all of the type
 * @param prefixed  whether it holds for every name that begins with {@code name}
 */
public record Rule(
        String principal,
        String host,
        Operation operation,
        Resource.Type type,
        String name,
        boolean prefixed,
        boolean allows)
        implements Comparable<Rule> {
    /** This stands for any host, any user's name, or any resource's name. */
    public static final String ANY = "*";

    private static final Comparator<Rule> ORDER = Comparator.comparing(Rule::type)
            .thenComparing(Rule::name)
            .thenComparing(Rule::prefixed)
            .thenComparing(Rule::principal)
            .thenComparing(Rule::host)
            .thenComparing(Rule::operation)
            .thenComparing(Rule::allows);

    /** Tells whether it has a say on this operation. Only a rule that allows implies others, such as Describe. */
    boolean holdsFor(Operation asked) {
        return operation.covers(asked) || (allows && operation.implies(asked));
    }

    @Override
    public int compareTo(Rule other) {
        return ORDER.compare(this, other);
    }
}
