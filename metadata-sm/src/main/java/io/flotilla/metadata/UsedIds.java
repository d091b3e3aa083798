package io.flotilla.metadata;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The ids of recently purged topics and of recent requests that changed topics, for deduplication. A command that was
 * retried after an unknown outcome can arrive long after it took effect. One that created a topic must not recreate it,
 * because a broker may have missed the purge and still hold replicas with that id, including the former topic's records
 * and votes. One that changed a topic must not undo later changes.
 *
 * @param ids the latest last
 */
public record UsedIds(List<UUID> ids) {
    /** Far more than accumulate in the few seconds that a command can be in flight. */
    public static final int KEPT_MAX = 1_000;

    public static final UsedIds NONE = new UsedIds(List.of());

    public UsedIds {
        ids = List.copyOf(ids);
    }

    public boolean contains(UUID id) {
        return ids.contains(id);
    }

    /** Appends ids and evicts the oldest. */
    UsedIds plus(List<UUID> used) {
        List<UUID> all = new ArrayList<>(ids);
        all.addAll(used);
        return new UsedIds(all.subList(Math.max(0, all.size() - KEPT_MAX), all.size()));
    }

    /** Returns the ids that are not in {@code before}. */
    List<UUID> since(UsedIds before) {
        if (ids.equals(before.ids)) {
            return List.of();
        }
        Set<UUID> known = new HashSet<>(before.ids);
        return ids.stream().filter(id -> !known.contains(id)).toList();
    }
}
