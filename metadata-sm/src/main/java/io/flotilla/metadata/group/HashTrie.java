package io.flotilla.metadata.group;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A persistent map from names to values, as a hash trie of fixed depth. A change copies one path and shares the rest, so its cost
 * does not depend on the size, and any thread may read one map while the next is built.
 */
public final class HashTrie<V> {
    private static final int BITS = 6;
    private static final int WIDTH = 1 << BITS;

    /** Gives 262,144 leaves, which is more than the metadata has names of one kind. */
    private static final int DEPTH = 3;

    /** Fibonacci hashing spreads similar names over the top bits. */
    private static final int HASH_MULTIPLIER = 0x9E37_79B9;

    /** An inner node has children, and a leaf has entries. */
    private final List<HashTrie<V>> children;

    private final Map<String, V> entries;

    private static final HashTrie<Object> EMPTY = new HashTrie<>(List.of(), Map.of());

    private HashTrie(List<HashTrie<V>> children, Map<String, V> entries) {
        this.children = children;
        this.entries = entries;
    }

    @SuppressWarnings("unchecked") // it holds no value
    public static <V> HashTrie<V> empty() {
        return (HashTrie<V>) EMPTY;
    }

    public Optional<V> get(String name) {
        return Optional.ofNullable(leafOf(name).get(name));
    }

    public HashTrie<V> with(String name, V value) {
        Map<String, V> leaf = new TreeMap<>(leafOf(name));
        leaf.put(name, value);
        return withLeaf(name, 0, leaf);
    }

    public HashTrie<V> without(String name) {
        Map<String, V> leaf = new TreeMap<>(leafOf(name));
        return leaf.remove(name) == null ? this : withLeaf(name, 0, leaf);
    }

    /** Visits the values in an order that depends only on their names. */
    public void forEach(Consumer<V> action) {
        entries.values().forEach(action);
        for (HashTrie<V> child : children) {
            if (!child.isEmpty()) {
                child.forEach(action);
            }
        }
    }

    /** Returns the names that were added, replaced or removed since an earlier map. The time depends only on their number. */
    public List<String> changedSince(HashTrie<V> earlier) {
        List<String> names = new ArrayList<>();
        addChangesSince(earlier, 0, names);
        return names;
    }

    /** Returns whether both maps have equal values under the same names. */
    public boolean hasEntriesOf(HashTrie<V> other) {
        return changedSince(other).stream().allMatch(name -> get(name).equals(other.get(name)));
    }

    @SuppressWarnings("ReferenceEquality") // unchanged parts are shared
    private void addChangesSince(HashTrie<V> earlier, int level, List<String> names) {
        if (this == earlier) {
            return;
        }
        if (level < DEPTH) {
            for (int index = 0; index < WIDTH; index++) {
                child(index).addChangesSince(earlier.child(index), level + 1, names);
            }
            return;
        }
        entries.forEach((name, value) -> {
            if (earlier.entries.get(name) != value) {
                names.add(name);
            }
        });
        earlier.entries.keySet().stream()
                .filter(name -> !entries.containsKey(name))
                .forEach(names::add);
    }

    private HashTrie<V> withLeaf(String name, int level, Map<String, V> leaf) {
        if (level == DEPTH) {
            return leaf.isEmpty() ? empty() : new HashTrie<>(List.of(), leaf.size() == 1 ? Map.copyOf(leaf) : leaf);
        }
        List<HashTrie<V>> copy = new ArrayList<>(children.isEmpty() ? Collections.nCopies(WIDTH, empty()) : children);
        int index = indexOf(name, level);
        copy.set(index, copy.get(index).withLeaf(name, level + 1, leaf));
        return leaf.isEmpty() && copy.stream().allMatch(HashTrie::isEmpty) ? empty() : new HashTrie<>(copy, Map.of());
    }

    private boolean isEmpty() {
        return children.isEmpty() && entries.isEmpty();
    }

    private HashTrie<V> child(int index) {
        return children.isEmpty() ? empty() : children.get(index);
    }

    private Map<String, V> leafOf(String name) {
        HashTrie<V> node = this;
        for (int level = 0; level < DEPTH; level++) {
            node = node.child(indexOf(name, level));
        }
        return node.entries;
    }

    private static int indexOf(String name, int level) {
        return ((name.hashCode() * HASH_MULTIPLIER) >>> (Integer.SIZE - BITS * (level + 1))) & (WIDTH - 1);
    }
}
