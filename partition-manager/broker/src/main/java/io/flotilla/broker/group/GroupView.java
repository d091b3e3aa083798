package io.flotilla.broker.group;

import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.MemberInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A group as both protocols and the metrics report it: the stored state, combined with a classic rebalance in progress.
 *
 * @param entry empty if the group is not stored yet
 * @param classic empty if it has no classic members
 */
public record GroupView(String name, Optional<GroupEntry> entry, Optional<ClassicGroupReport> classic) {
    private static final String CONSUMERS = "consumer";

    /** The group type of classic groups and of empty groups. */
    private static final String CLASSIC = "classic";

    /** Returns the group if the coordinator assigns its partitions. */
    public Optional<ConsumerGroup> serverAssigned() {
        return classic.isPresent()
                ? Optional.empty()
                : entry.filter(known -> known.hasMembers() && known.classic().isEmpty())
                        .map(GroupEntry::group);
    }

    public boolean hasMembers() {
        return classic.isPresent() || serverAssigned().isPresent();
    }

    public String kind() {
        return serverAssigned().isPresent() ? CONSUMERS : CLASSIC;
    }

    /** Returns the protocol type; empty if there are no members. */
    public String type() {
        return classic.map(ClassicGroupReport::type)
                .orElseGet(() -> serverAssigned().isPresent() ? CONSUMERS : "");
    }

    public GroupStatus status() {
        return classic.map(ClassicGroupReport::status)
                .or(() -> serverAssigned().map(GroupStatus::of))
                .orElse(GroupStatus.EMPTY);
    }

    /** Returns the current members by id, including those that are joining a classic group. */
    public List<MemberInfo> members() {
        return classic.map(report -> report.members().stream())
                .orElseGet(() -> serverAssigned().stream()
                        .flatMap(group -> group.members().values().stream())
                        .map(GroupMember::info))
                .sorted(Comparator.comparing(MemberInfo::id))
                .toList();
    }

    /** Returns what is stored, or an entry without members and offsets if nothing is. */
    public GroupEntry stored() {
        return entry.orElseGet(() -> GroupEntry.empty(name, 0));
    }
}
