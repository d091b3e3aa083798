package io.flotilla.metadata.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds all access rules and answers as Kafka's {@code StandardAuthorizer} does: a denial wins, and without a rule the
 * answer is no. A question looks only at the rules that name its caller, host and resource.
 */
public final class Acls {
    public static final Acls NONE = new Acls(new TreeSet<>(), Map.of());

    private static final String EVERYBODY = Principal.USER_PREFIX + Rule.ANY;

    private final SortedSet<Rule> rules;
    private final List<Rule> all;
    private final Map<Scope, RulesByName> byScope;

    private record Scope(String principal, String host, Resource.Type type) {
        static Scope of(Rule rule) {
            return new Scope(rule.principal(), IpAddress.canonical(rule.host()), rule.type());
        }
    }

    private Acls(SortedSet<Rule> rules, Map<Scope, RulesByName> byScope) {
        this.rules = rules;
        this.all = List.copyOf(rules);
        this.byScope = byScope;
    }

    /** Takes the rules as they are, without the state machine's checks. */
    public static Acls of(Collection<Rule> rules) {
        return NONE.with(rules, List.of());
    }

    /** Returns the rules in their order, each once. */
    public List<Rule> all() {
        return all;
    }

    public boolean contains(Rule rule) {
        return rules.contains(rule);
    }

    /**
     * @param host the caller's IP address; the empty text meets only rules for any host
     */
    public boolean permits(Principal who, String host, Operation operation, Resource resource) {
        return who.kind() == Principal.Kind.BROKER
                || deciding(who, host, operation, resource).filter(Rule::allows).isPresent();
    }

    /** Returns a rule that denies, or else one that allows. No rule decides on brokers and anonymous callers. */
    public Optional<Rule> deciding(Principal who, String host, Operation operation, Resource resource) {
        Rule allowing = null;
        for (Rule rule : rulesFor(scopesOf(who, host, resource.type()), resource.name())) {
            if (rule.holdsFor(operation)) {
                if (!rule.allows()) {
                    return Optional.of(rule);
                }
                allowing = allowing == null ? rule : allowing;
            }
        }
        return Optional.ofNullable(allowing);
    }

    /**
     * Tells whether the caller may do this to some resource of the type, as Kafka's {@code authorizeByResourceType} does
     * (KIP-679). As there, only a rule for all names implies other operations than its own.
     */
    public boolean permitsAny(Principal who, String host, Operation operation, Resource.Type type) {
        if (permits(who, host, operation, new Resource(type, ""))) { // only rules for all names meet the empty one
            return true;
        }
        List<RulesByName> scopes = scopesOf(who, host, type);
        return scopes.stream()
                .flatMap(scope -> scope.all().stream())
                .filter(rule -> rule.allows() && rule.operation().covers(operation))
                .anyMatch(allowing -> rulesFor(scopes, allowing.name()).stream()
                        .noneMatch(rule -> cancels(rule, allowing, operation)));
    }

    /** The denial of one name leaves the longer names that a prefix allows. */
    private static boolean cancels(Rule rule, Rule allowing, Operation operation) {
        return !rule.allows()
                && rule.holdsFor(operation)
                && (rule.prefixed() || rule.name().equals(Rule.ANY) || !allowing.prefixed());
    }

    private List<RulesByName> scopesOf(Principal who, String host, Resource.Type type) {
        if (who.kind() != Principal.Kind.USER) {
            return List.of();
        }
        String principal = who.text();
        String address = IpAddress.canonical(host);
        return List.of(
                rulesOf(new Scope(principal, address, type)),
                rulesOf(new Scope(principal, Rule.ANY, type)),
                rulesOf(new Scope(EVERYBODY, address, type)),
                rulesOf(new Scope(EVERYBODY, Rule.ANY, type)));
    }

    private RulesByName rulesOf(Scope scope) {
        return byScope.getOrDefault(scope, RulesByName.NONE);
    }

    private static List<Rule> rulesFor(List<RulesByName> scopes, String name) {
        List<Rule> found = new ArrayList<>();
        scopes.forEach(scope -> scope.collect(name, found));
        return found;
    }

    /**
     * Returns the rules after a change, and this very object if nothing changes, so that callers can keep their answers.
     * A rule that is both added and removed is there afterwards.
     */
    public Acls with(Collection<Rule> added, Collection<Rule> removed) {
        SortedSet<Rule> changed = new TreeSet<>(rules);
        Map<Scope, Set<Rule>> touched = new HashMap<>();
        for (Rule rule : removed) {
            if (changed.remove(rule)) {
                draftOf(Scope.of(rule), touched).remove(rule);
            }
        }
        for (Rule rule : added) {
            if (changed.add(rule)) {
                draftOf(Scope.of(rule), touched).add(rule);
            }
        }
        if (touched.isEmpty()) {
            return this;
        }
        Map<Scope, RulesByName> index = new HashMap<>(byScope);
        touched.forEach(
                (scope, left) -> index.compute(scope, (key, old) -> left.isEmpty() ? null : new RulesByName(left)));
        return new Acls(changed, index);
    }

    private Set<Rule> draftOf(Scope scope, Map<Scope, Set<Rule>> drafts) {
        return drafts.computeIfAbsent(scope, key -> new TreeSet<>(rulesOf(key).all()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Acls that && all.equals(that.all));
    }

    @Override
    public int hashCode() {
        return all.hashCode();
    }

    @Override
    public String toString() {
        return all.size() + " access rules";
    }
}
