package io.flotilla.cli.diagnosis;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** The counts and lists in the sentences of findings. */
final class Phrases {
    private static final int NAMED_MAX = 5;

    private Phrases() {}

    /** Returns {@code 1 record} or {@code 1,200 records}. */
    static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    /** Returns the first few items, and the number of the others. */
    static String some(Collection<?> items) {
        String named = items.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", "));
        return items.size() <= NAMED_MAX ? named : named + " and " + (items.size() - NAMED_MAX) + " more";
    }

    /** Returns {@code broker 1} or {@code brokers 1, 2}. */
    static String brokers(Collection<Integer> ids) {
        return (ids.size() == 1 ? "broker " : "brokers ") + some(ids);
    }
}
