package io.flotilla.suite.differential;

import io.flotilla.suite.differential.wire.Exchange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the fields in which two clusters responded differently to the same requests. */
final class Comparison {
    private final Map<Difference, List<Integer>> found = new LinkedHashMap<>();
    private int fields;

    /** @throws IllegalStateException if the clusters were not sent the same requests */
    Comparison(List<Exchange> kafka, List<Exchange> flotilla) {
        if (kafka.size() != flotilla.size()) {
            throw new IllegalStateException(
                    "Kafka got " + kafka.size() + " requests, but Flotilla got " + flotilla.size());
        }
        for (int i = 0; i < kafka.size(); i++) {
            compare(kafka.get(i), flotilla.get(i));
        }
    }

    /** Returns the number of fields compared. */
    int fields() {
        return fields;
    }

    List<Difference> differences() {
        List<Difference> differences = new ArrayList<>();
        found.forEach((difference, versions) -> differences.add(new Difference(
                difference.request(), difference.field(), difference.kafka(), difference.flotilla(), versions)));
        return differences;
    }

    private void compare(Exchange kafka, Exchange flotilla) {
        if (!kafka.request().equals(flotilla.request()) || kafka.version() != flotilla.version()) {
            throw new IllegalStateException("the clusters got different requests: " + kafka + ", " + flotilla);
        }
        Set<String> names = new LinkedHashSet<>(kafka.fields().keySet());
        names.addAll(flotilla.fields().keySet());
        Set<String> missing = new LinkedHashSet<>();
        for (String name : names) {
            fields++;
            String theirs = kafka.fields().getOrDefault(name, Difference.MISSING);
            String ours = flotilla.fields().getOrDefault(name, Difference.MISSING);
            if (isSame(theirs, ours) || missing.stream().anyMatch(name::startsWith)) {
                continue;
            }
            if (theirs.equals(Difference.MISSING) || ours.equals(Difference.MISSING)) {
                missing.add(name + "."); // do not report its nested fields separately
            }
            found.computeIfAbsent(
                            new Difference(kafka.request(), name, theirs, ours, List.of()), key -> new ArrayList<>())
                    .add(kafka.version());
        }
    }

    /** A list of structures is a field only while it is empty. Otherwise its elements are the fields that differ. */
    private static boolean isSame(String theirs, String ours) {
        return theirs.equals(ours) || Set.of(theirs, ours).equals(Set.of("[]", Difference.MISSING));
    }
}
