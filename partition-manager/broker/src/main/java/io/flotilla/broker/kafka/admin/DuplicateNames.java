package io.flotilla.broker.kafka.admin;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Rejects names that occur more than once in a request, since it is unclear which entry is meant. */
final class DuplicateNames {
    private DuplicateNames() {}

    /**
     * Returns the entries whose names are unique.
     *
     * @param refuse called once for each duplicate name, with the error
     */
    static <T> List<T> filter(Collection<T> parts, Function<T, String> name, BiConsumer<String, Refused> refuse) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        parts.forEach(part -> counts.merge(name.apply(part), 1, Integer::sum));
        counts.forEach((repeated, count) -> {
            if (count > 1) {
                refuse.accept(
                        repeated,
                        new Refused(
                                ErrorCode.INVALID_REQUEST,
                                "'" + repeated + "' is named " + count + " times in one request; name it once"));
            }
        });
        return parts.stream()
                .filter(part -> counts.getOrDefault(name.apply(part), 0) == 1)
                .toList();
    }
}
