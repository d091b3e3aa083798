package io.flotilla.broker.group;

import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The current state of classic groups. The metadata has only their last completed generation; rebalances are in memory. */
public interface ClassicGroupReports {
    /** For a coordinator without a Kafka listener: no rebalance can start there, so the stored generation is current. */
    ClassicGroupReports STORED = new ClassicGroupReports() {
        @Override
        public Set<String> names(GroupCoordinator coordinator) {
            return Set.of();
        }

        @Override
        public Optional<ClassicGroupReport> report(GroupCoordinator coordinator, String group) {
            return coordinator
                    .groups()
                    .group(group)
                    .filter(GroupEntry::hasMembers)
                    .flatMap(entry -> entry.classic()
                            .map(protocol -> new ClassicGroupReport(
                                    GroupStatus.STABLE,
                                    protocol.type(),
                                    protocol.name(),
                                    entry.group().members().values().stream()
                                            .map(GroupMember::info)
                                            .toList(),
                                    Map.copyOf(protocol.memberMetadata()))));
        }
    };

    /** Returns at least the names of the classic groups that have members and are not in the metadata yet. */
    Set<String> names(GroupCoordinator coordinator);

    /** Returns empty if the group has no classic members. */
    Optional<ClassicGroupReport> report(GroupCoordinator coordinator, String group);
}
