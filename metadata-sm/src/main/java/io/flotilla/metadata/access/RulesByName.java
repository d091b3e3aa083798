package io.flotilla.metadata.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the rules for a resource's name among those of one principal, host and type, without looking at the others. */
final class RulesByName {
    static final RulesByName NONE = new RulesByName(List.of());

    private final List<Rule> all;
    private final Map<String, List<Rule>> literal = new HashMap<>();
    private final Map<String, List<Rule>> prefixed = new HashMap<>();
    private final int[] prefixLengths;

    RulesByName(Collection<Rule> rules) {
        all = List.copyOf(rules);
        for (Rule rule : all) {
            (rule.prefixed() ? prefixed : literal)
                    .computeIfAbsent(rule.name(), name -> new ArrayList<>(1))
                    .add(rule);
        }
        prefixLengths = prefixed.keySet().stream()
                .mapToInt(String::length)
                .distinct()
                .sorted()
                .toArray();
    }

    List<Rule> all() {
        return all;
    }

    /** Adds the rules for this name, then those for its prefixes from the longest on, then those for any name. */
    void collect(String name, List<Rule> found) {
        found.addAll(literal.getOrDefault(name, List.of()));
        for (int index = prefixLengths.length - 1; index >= 0; index--) {
            if (prefixLengths[index] <= name.length()) {
                found.addAll(prefixed.getOrDefault(name.substring(0, prefixLengths[index]), List.of()));
            }
        }
        found.addAll(literal.getOrDefault(Rule.ANY, List.of()));
    }
}
