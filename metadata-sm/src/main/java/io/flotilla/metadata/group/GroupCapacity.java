package io.flotilla.metadata.group;

import io.flotilla.raftlog.feature.Feature;
import java.util.Map;
import java.util.Optional;

/** How many groups, and how many bytes of them, the metadata holds. */
public enum GroupCapacity {
    /** Below feature level 5. Bytes are counted by {@link Groups#bytes}. */
    SMALL(GroupLimits.GROUPS_MAX, GroupLimits.BYTES_MAX, GroupLimits.BYTES_MAX),

    /**
     * From feature level 5 on. Bytes are counted by {@link Groups#encodedBytes}. The last 4 MiB are reserved for existing
     * groups, so that a flood of new ones does not stop their commits.
     */
    LARGE(200_000, 44L << 20, 48L << 20);

    private final int groupsMax;
    private final long newGroupBytesMax;
    private final long bytesMax;

    /** A limit that has been reached: a message with the remedy, and the limit by name. */
    public record Reached(String message, Map<String, String> details) {}

    GroupCapacity(int groupsMax, long newGroupBytesMax, long bytesMax) {
        this.groupsMax = groupsMax;
        this.newGroupBytesMax = newGroupBytesMax;
        this.bytesMax = bytesMax;
    }

    public static GroupCapacity at(int featureLevel) {
        return Feature.MANY_GROUPS.isEnabledAt(featureLevel) ? LARGE : SMALL;
    }

    public int groupsMax() {
        return groupsMax;
    }

    /** Returns the limit that keeps this group from being created or from growing, if there is one. */
    public Optional<Reached> reachedFor(Groups groups, String name) {
        if (groups.group(name).isPresent()) {
            return reached(groups, bytesMax);
        }
        return groups.size() < groupsMax
                ? reached(groups, newGroupBytesMax)
                : Optional.of(new Reached(
                        "there are " + groups.size() + " consumer groups, which is the limit; delete some",
                        Map.of("groups_max", Integer.toString(groupsMax))));
    }

    private Optional<Reached> reached(Groups groups, long limitBytes) {
        long bytes = this == SMALL ? groups.bytes() : groups.encodedBytes();
        return bytes < limitBytes
                ? Optional.empty()
                : Optional.of(new Reached(
                        "members and offsets of the consumer groups take " + bytes
                                + " bytes, which is the limit; delete groups, or commit shorter metadata",
                        Map.of("bytes_max", Long.toString(limitBytes))));
    }
}
