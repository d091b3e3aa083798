package io.flotilla.broker.group;

import io.flotilla.metadata.MetadataImage;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What a member wants to read. A pattern lives as long as the member's stream; what is replicated are the names it matches,
 * so a member that comes back on another stream brings its pattern with it.
 *
 * @param names of topics that need not exist
 */
public record Subscription(SortedSet<String> names, Optional<TopicPattern> pattern) {
    /** To nothing. */
    public static final Subscription NONE = to(Collections.emptySortedSet());

    public static Subscription to(SortedSet<String> names) {
        return new Subscription(names, Optional.empty());
    }

    /** The names, and those of the topics there are that the pattern matches. */
    public SortedSet<String> topics(MetadataImage image) {
        return topics(image, any -> true);
    }

    /** The same for a member whose pattern is to match only the topics that it may know of. */
    public SortedSet<String> topics(MetadataImage image, Predicate<String> visible) {
        NavigableSet<String> topics = new TreeSet<>(names);
        pattern.ifPresent(wanted -> image.topics().keySet().stream()
                .filter(wanted::matches)
                .filter(visible)
                .forEach(topics::add));
        return topics;
    }
}
