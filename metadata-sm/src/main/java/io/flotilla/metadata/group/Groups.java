package io.flotilla.metadata.group;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All consumer groups, in a persistent hash trie of fixed depth. Immutable; a change copies one path and shares the
 * rest, so its cost does not depend on the number of groups, and any thread may read one table while the next is built.
 * Encoded form: {@code group.proto}.
 */
public final class Groups {
    private static final int BITS = 6;
    private static final int WIDTH = 1 << BITS;

    /** Gives 262,144 leaves, which is more than there can be groups. */
    private static final int DEPTH = 3;

    /** Fibonacci hashing spreads similar names over the top bits. */
    private static final int HASH_MULTIPLIER = 0x9E37_79B9;

    public static final Groups NONE = new Groups(Node.EMPTY, 0, 0, 0);

    private final Node root;
    private final int size;
    private final long bytes;
    private final long encodedBytes;

    /** An inner node has children, and a leaf has entries. */
    private static final class Node {
        private static final Node[] NO_CHILDREN = {};
        static final Node EMPTY = new Node(NO_CHILDREN, Map.of());

        final Node[] children;
        final Map<String, GroupEntry> entries;

        Node(Node[] children, Map<String, GroupEntry> entries) {
            this.children = children;
            this.entries = entries;
        }

        static Node leaf(Map<String, GroupEntry> entries) {
            return entries.isEmpty()
                    ? EMPTY
                    : new Node(NO_CHILDREN, entries.size() == 1 ? Map.copyOf(entries) : entries);
        }

        Node child(int index) {
            return children.length == 0 ? EMPTY : children[index];
        }

        Node withLeaf(String name, int level, Node leaf) {
            if (level == DEPTH) {
                return leaf;
            }
            Node[] copy = Arrays.copyOf(children, WIDTH);
            Arrays.fill(copy, children.length, WIDTH, EMPTY);
            int index = indexOf(name, level);
            copy[index] = copy[index].withLeaf(name, level + 1, leaf);
            return new Node(copy, Map.of());
        }

        void forEach(Consumer<GroupEntry> action) {
            if (!entries.isEmpty()) {
                entries.values().forEach(action);
            }
            for (Node child : children) {
                child.forEach(action);
            }
        }

        @SuppressWarnings("ReferenceEquality") // unchanged entries are shared
        void addChangesSince(Node earlier, int level, List<String> names) {
            if (this == earlier) {
                return;
            }
            if (level < DEPTH) {
                for (int index = 0; index < WIDTH; index++) {
                    child(index).addChangesSince(earlier.child(index), level + 1, names);
                }
                return;
            }
            entries.forEach((name, entry) -> {
                if (earlier.entries.get(name) != entry) {
                    names.add(name);
                }
            });
            earlier.entries.keySet().stream()
                    .filter(name -> !entries.containsKey(name))
                    .forEach(names::add);
        }
    }

    private Groups(Node root, int size, long bytes, long encodedBytes) {
        this.root = root;
        this.size = size;
        this.bytes = bytes;
        this.encodedBytes = encodedBytes;
    }

    public Optional<GroupEntry> group(String name) {
        return Optional.ofNullable(leafOf(name).get(name));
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
        List<String> names = new ArrayList<>();
        root.addChangesSince(earlier.root, 0, names);
        return names;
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
        Map<String, GroupEntry> leaf = new HashMap<>(leafOf(entry.name()));
        GroupEntry before = leaf.put(entry.name(), entry);
        return new Groups(
                root.withLeaf(entry.name(), 0, Node.leaf(leaf)),
                before == null ? size + 1 : size,
                bytes + entry.bytes() - (before == null ? 0 : before.bytes()),
                encodedBytes + EncodedSize.of(entry) - (before == null ? 0 : EncodedSize.of(before)));
    }

    public Groups without(String name) {
        Map<String, GroupEntry> leaf = new HashMap<>(leafOf(name));
        GroupEntry before = leaf.remove(name);
        return before == null
                ? this
                : new Groups(
                        root.withLeaf(name, 0, Node.leaf(leaf)),
                        size - 1,
                        bytes - before.bytes(),
                        encodedBytes - EncodedSize.of(before));
    }

    private Map<String, GroupEntry> leafOf(String name) {
        Node node = root;
        for (int level = 0; level < DEPTH; level++) {
            node = node.child(indexOf(name, level));
        }
        return node.entries;
    }

    private static int indexOf(String name, int level) {
        return ((name.hashCode() * HASH_MULTIPLIER) >>> (Integer.SIZE - BITS * (level + 1))) & (WIDTH - 1);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Groups groups
                && changedSince(groups).stream().allMatch(name -> group(name).equals(groups.group(name)));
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
