package io.flotilla.broker.group;

import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.Groups;
import io.flotilla.raftlog.feature.Feature;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Looks up groups for everything that lists or describes them, so that all views agree.
 *
 * <p>Threading: safe for all threads.
 */
public final class GroupViews {
    private final GroupCoordinator coordinator;
    private volatile ClassicGroupReports classic = ClassicGroupReports.STORED;

    GroupViews(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    /** Called when the Kafka listener starts, which is after the coordinator. */
    void include(ClassicGroupReports reports) {
        classic = reports;
    }

    /** Returns all groups, by name. From feature level 5 on, those without members and offsets are left out. */
    public List<GroupView> all(Groups stored) {
        SortedSet<String> names = new TreeSet<>(classic.names(coordinator));
        boolean withUnused = !coordinator.image().supports(Feature.KAFKA_GROUP_RULES);
        stored.forEach(entry -> {
            if (withUnused || !entry.isUnused()) {
                names.add(entry.name());
            }
        });
        return names.stream().flatMap(name -> find(stored, name).stream()).toList();
    }

    public Optional<GroupView> find(Groups stored, String name) {
        Optional<GroupEntry> entry = stored.group(name);
        Optional<ClassicGroupReport> classicGroup = classic.report(coordinator, name);
        return entry.isEmpty() && classicGroup.isEmpty()
                ? Optional.empty()
                : Optional.of(new GroupView(
                        name, entry, classicGroup, coordinator.image().supports(Feature.KAFKA_GROUP_RULES)));
    }
}
