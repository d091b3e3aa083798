package io.flotilla.metadata.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Indexes the ACLs of one principal, host and resource type by resource name. */
final class AclIndex {
    static final AclIndex NONE = new AclIndex(List.of());

    private final List<Acl> all;
    private final Map<String, List<Acl>> literal = new HashMap<>();
    private final Map<String, List<Acl>> prefixed = new HashMap<>();
    private final int[] prefixLengths;

    AclIndex(Collection<Acl> acls) {
        all = List.copyOf(acls);
        for (Acl acl : all) {
            (acl.prefixed() ? prefixed : literal)
                    .computeIfAbsent(acl.name(), name -> new ArrayList<>(1))
                    .add(acl);
        }
        prefixLengths = prefixed.keySet().stream()
                .mapToInt(String::length)
                .distinct()
                .sorted()
                .toArray();
    }

    List<Acl> all() {
        return all;
    }

    /**
     * Adds the literal ACLs for this name, then the prefixed ones from the longest prefix on, then the wildcard ones.
     */
    void collect(String name, List<Acl> found) {
        found.addAll(literal.getOrDefault(name, List.of()));
        for (int index = prefixLengths.length - 1; index >= 0; index--) {
            if (prefixLengths[index] <= name.length()) {
                found.addAll(prefixed.getOrDefault(name.substring(0, prefixLengths[index]), List.of()));
            }
        }
        found.addAll(literal.getOrDefault(Acl.ANY, List.of()));
    }
}
