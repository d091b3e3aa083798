package io.flotilla.suite.differential;

import java.util.List;

/**
 * A response field that differs between Kafka and Flotilla, with all request versions in which it differs in the same
 * way.
 */
record Difference(String request, String field, String kafka, String flotilla, List<Integer> versions) {
    static final String MISSING = "(missing)";

    @Override
    public String toString() {
        return request + " | " + field + " | Kafka " + kafka + " | Flotilla " + flotilla + " | versions " + versions;
    }
}
