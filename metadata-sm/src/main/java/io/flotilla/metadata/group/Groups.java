package io.flotilla.metadata.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All consumer groups. Immutable; see {@link HashTrie}. Encoded form: {@code group.proto}. */
public final class Groups {
    public static final Groups NONE = new Groups(HashTrie.empty(), 0, 0, 0);

    private final HashTrie<GroupEntry> root;
    private final int size;
    private final long bytes;
    private final long encodedBytes;

    private Groups(HashTrie<GroupEntry> root, int size, long bytes, long encodedBytes) {
        this.root = root;
        this.size = size;
        this.bytes = bytes;
        this.encodedBytes = encodedBytes;
    }

    public Optional<GroupEntry> group(String name) {
        return root.get(name);
    }

    /** By name. */
    public List<GroupEntry> all() {
        List<GroupEntry> all = new ArrayList<>(size);
        forEach(all::add);
        all.sort(Comparator.comparing(GroupEntry::name));
        return all;
    }

    /** Visits all groups in no defined order. */
    public void forEach(Consumer<GroupEntry> action) {
        root.forEach(action);
    }

    /**
     * Returns the names of the groups that were added, replaced or removed since an earlier table, in no defined order.
     * The time depends only on their number.
     */
    public List<String> changedSince(Groups earlier) {
        return root.changedSince(earlier.root);
    }

    public int size() {
        return size;
    }

    /** Returns their approximate size; see {@link GroupLimits#BYTES_MAX}. */
    public long bytes() {
        return bytes;
    }

    /** Returns an upper bound of their size in a snapshot. */
    public long encodedBytes() {
        return encodedBytes;
    }

    /** With this group in place of any other of its name. */
    public Groups with(GroupEntry entry) {
        GroupEntry before = root.get(entry.name()).orElse(null);
        return new Groups(
                root.with(entry.name(), entry),
                before == null ? size + 1 : size,
                bytes + entry.bytes() - (before == null ? 0 : before.bytes()),
                encodedBytes + EncodedSize.of(entry) - (before == null ? 0 : EncodedSize.of(before)));
    }

    public Groups without(String name) {
        return root.get(name)
                .map(before -> new Groups(
                        root.without(name), size - 1, bytes - before.bytes(), encodedBytes - EncodedSize.of(before)))
                .orElse(this);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Groups groups && root.hasEntriesOf(groups.root);
    }

    @Override
    public int hashCode() {
        return 31 * size + Long.hashCode(bytes);
    }

    @Override
    public String toString() {
        return size + " consumer groups";
    }
}
