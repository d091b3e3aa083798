package io.flotilla.raftlog.raft.ratis.wal;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of all members. It does no I/O.
 *
 * <p>Threading: thread-safe; one thread applies records.
 */
final class Members {
    private final Map<Integer, MemberState> byNumber = new ConcurrentHashMap<>();
    private final Map<GroupId, MemberState> byGroup = new ConcurrentHashMap<>();
    private final AtomicInteger lastNumber;

    Members(Manifest manifest) {
        this.lastNumber = new AtomicInteger(manifest.lastMember());
        manifest.members().forEach(saved -> add(MemberState.from(saved)));
    }

    private void add(MemberState member) {
        MemberState replaced = byGroup.put(member.hardState().group(), member);
        if (replaced != null) {
            byNumber.remove(replaced.number);
        }
        byNumber.put(member.number, member);
    }

    /** Applies a durable record. One of a member that no longer exists has no effect. */
    void apply(WalRecord record, @Nullable Slot slot) {
        MemberState member = byNumber.get(record.member());
        if (member == null) {
            lastNumber.accumulateAndGet(record.member(), Math::max);
        }
        if (record.action() == WalRecord.Action.CREATE) {
            LogPosition previous = new LogPosition(record.term(), record.index());
            add(new MemberState(record.member(), requireNonNull(record.state()), previous));
        } else if (member != null && record.action() == WalRecord.Action.REMOVE) {
            remove(member);
        } else if (member != null) {
            member.apply(record, slot);
        }
    }

    void remove(MemberState member) {
        byNumber.remove(member.number);
        byGroup.remove(member.hardState().group(), member);
    }

    Optional<MemberState> of(GroupId group) {
        return Optional.ofNullable(byGroup.get(group));
    }

    Optional<MemberState> of(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /** Returns a live view. */
    Collection<MemberState> all() {
        return byNumber.values();
    }

    int lastNumber() {
        return lastNumber.get();
    }

    int newNumber() {
        return lastNumber.updateAndGet(Math::incrementExact);
    }
}
