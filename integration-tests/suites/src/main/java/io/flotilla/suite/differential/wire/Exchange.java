package io.flotilla.suite.differential.wire;

import java.util.Map;

/**
 * One request and its response.
 *
 * @param request the API and the test case, such as {@code Metadata: an unknown topic}
 * @param fields the response, flattened by {@link ResponseFields}; a single entry if there was no response
 */
public record Exchange(String request, int version, Map<String, String> fields) {
    @Override
    public String toString() {
        return request + ", version " + version + ": " + fields;
    }
}
