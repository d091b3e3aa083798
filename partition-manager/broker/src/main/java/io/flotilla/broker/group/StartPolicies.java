package io.flotilla.broker.group;

import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.Groups;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Each group's {@link StartPolicy}, as reported by the last member that opened a stream.
 *
 * <p>It is kept in memory only, also while a group is empty, so that restarting all members does not look like lag. A new
 * coordinator learns it again as the members reconnect, and assumes that an empty group starts at the beginning.
 *
 * <p>Threading: every method may be called by any thread.
 */
public final class StartPolicies {
    /** Only policies other than the default. */
    private final Map<String, StartPolicy> starts = new ConcurrentHashMap<>();

    /**
     * Records a member's policy. Deleted groups are dropped whenever there are more entries than groups.
     *
     * @param groups returns the current groups
     */
    public void update(String group, StartPolicy start, Supplier<Groups> groups) {
        if (start == StartPolicy.BEGINNING) {
            starts.remove(group);
        } else {
            starts.put(group, start);
        }
        if (starts.size() > groups.get().size()) {
            starts.keySet().removeIf(name -> groups.get().group(name).isEmpty());
        }
    }

    /** Kafka's consumers do not report their policy, and by default start at the end. */
    StartPolicy of(GroupEntry group) {
        boolean ofKafka = group.classic().isPresent()
                || group.group().members().values().stream()
                        .anyMatch(member -> member.info().kafka().isPresent());
        return ofKafka ? StartPolicy.OTHER : starts.getOrDefault(group.name(), StartPolicy.BEGINNING);
    }

    /** Forgets all but these groups. */
    void retain(Collection<GroupEntry> groups) {
        Set<String> names = groups.stream().map(GroupEntry::name).collect(Collectors.toSet());
        starts.keySet().retainAll(names);
    }
}
