package io.flotilla.broker.group.lag;

import java.util.Set;

/** The members of a group in one measurement. */
public record Membership(int epoch, Set<String> memberIds) {
    /** That of a group that does not exist. */
    static final Membership NONE = new Membership(0, Set.of());

    /** @param members the most that the group has had at a time, 1 or more */
    record Turnover(int joins, int departures, int members) {
        static final Turnover NONE = new Turnover(0, 0, 1);

        Turnover plus(Turnover later) {
            return new Turnover(joins + later.joins, departures + later.departures, Math.max(members, later.members));
        }

        /** Returns how often as many members as the group has have left and joined. */
        int restarts() {
            return Math.min(joins, departures) / members;
        }
    }

    boolean hasMembers() {
        return !memberIds.isEmpty();
    }

    /** A member that joins and leaves between two measurements shows only in the epoch, which it raises twice. */
    Turnover since(Membership earlier) {
        if (hasMembers() && memberIds.equals(earlier.memberIds)) {
            return new Turnover(0, 0, memberIds.size());
        }
        int joined = (int)
                memberIds.stream().filter(id -> !earlier.memberIds.contains(id)).count();
        int left = earlier.memberIds.size() + joined - memberIds.size();
        int unseen = Math.max(0, epoch - earlier.epoch - joined - left) / 2;
        return new Turnover(
                joined + unseen, left + unseen, Math.max(1, Math.max(memberIds.size(), earlier.memberIds.size())));
    }
}
