package io.flotilla.simulation.disk;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A file or directory, with both its current and its durable state. */
abstract sealed class Node {
    private final int id;

    private Node(int id) {
        this.id = id;
    }

    /** Returns an id that is unique on its disk. */
    int id() {
        return id;
    }

    /** A file. */
    static final class File extends Node {
        private final FileContent current;
        private FileContent durable;
        private int syncs;

        /** A file whose content is durable. */
        File(int id, FileContent content) {
            super(id);
            this.current = content;
            this.durable = content.copy();
        }

        FileContent current() {
            return current;
        }

        FileContent durable() {
            return durable;
        }

        /** Returns the number of syncs. Equal counts imply equal durable content. */
        int syncs() {
            return syncs;
        }

        void sync() {
            durable = current.copy();
            syncs++;
        }
    }

    /** A directory. Its entries are sorted, so that every walk is deterministic. */
    static final class Directory extends Node {
        private final TreeMap<String, Node> current;
        private TreeMap<String, Node> durable;
        private int syncs;

        /** A directory whose entries are durable. */
        Directory(int id, Map<String, Node> entries) {
            super(id);
            this.current = new TreeMap<>(entries);
            this.durable = new TreeMap<>(entries);
        }

        NavigableMap<String, Node> current() {
            return current;
        }

        NavigableMap<String, Node> durable() {
            return Collections.unmodifiableNavigableMap(durable);
        }

        int syncs() {
            return syncs;
        }

        void sync() {
            durable = new TreeMap<>(current);
            syncs++;
        }
    }
}
