package io.flotilla.raftlog.raft.ratis.wal.model;

import java.util.ArrayList;
import java.util.List;

/** Changed copies of immutable lists. */
final class Lists {
    private Lists() {}

    static <T> List<T> with(List<T> list, int index, T element) {
        List<T> changed = new ArrayList<>(list);
        changed.set(index, element);
        return List.copyOf(changed);
    }

    static <T> List<T> plus(List<T> list, T element) {
        List<T> longer = new ArrayList<>(list);
        longer.add(element);
        return List.copyOf(longer);
    }

    static <T> List<T> first(List<T> list, int count) {
        return List.copyOf(list.subList(0, Math.min(count, list.size())));
    }
}
