package io.flotilla.simulation.disk;

import java.util.Map;

/** A change to the disk that has not been synced yet. */
sealed interface Change {
    /** Returns the sequence number among all changes to the disk. */
    int number();

    /** Returns the file or directory whose sync makes the change durable. */
    Node node();

    /** A change to the entries of a directory. */
    sealed interface OfDirectory extends Change {
        void applyTo(Map<String, Node> entries);
    }

    /** A change to the contents of a file. */
    sealed interface OfFile extends Change {
        void applyTo(FileContent content);
    }

    /** A file or directory was created. */
    record Create(int number, Node.Directory node, String name, Node created) implements OfDirectory {
        @Override
        public void applyTo(Map<String, Node> entries) {
            entries.put(name, created);
        }

        @Override
        public String toString() {
            return "create " + name;
        }
    }

    /** A directory entry was removed. */
    record Delete(int number, Node.Directory node, String name) implements OfDirectory {
        @Override
        public void applyTo(Map<String, Node> entries) {
            entries.remove(name);
        }

        @Override
        public String toString() {
            return "delete " + name;
        }
    }

    /** An entry was atomically renamed within its directory. */
    record Rename(int number, Node.Directory node, String from, String to, Node renamed) implements OfDirectory {
        @Override
        public void applyTo(Map<String, Node> entries) {
            entries.remove(from);
            entries.put(to, renamed);
        }

        @Override
        public String toString() {
            return "rename " + from + " to " + to;
        }
    }

    /** An entry was atomically moved here from another directory. A sync of either directory syncs both. */
    record Move(int number, Node.Directory node, Node.Directory source, String from, String to, Node moved)
            implements OfDirectory {
        @Override
        public void applyTo(Map<String, Node> entries) {
            entries.put(to, moved);
        }

        @Override
        public String toString() {
            return "move " + from + " to " + to;
        }
    }

    /** Bytes were written. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Write(int number, Node.File node, String name, int position, byte[] bytes) implements OfFile {
        @Override
        public void applyTo(FileContent content) {
            content.write(position, bytes, bytes.length);
        }

        /** Applies the part of the write that reached the disk before the power cut. */
        void applyTo(FileContent content, Tear tear) {
            if (tear.sized() && content.size() < position + bytes.length) {
                int from = Math.max(content.size(), position);
                content.write(from, new byte[position + bytes.length - from], position + bytes.length - from);
            }
            if (tear.to() > tear.from()) {
                byte[] arrived = new byte[tear.to() - tear.from()];
                System.arraycopy(bytes, tear.from(), arrived, 0, arrived.length);
                content.write(position + tear.from(), arrived, arrived.length);
            }
        }

        @Override
        public String toString() {
            return "write " + name + " [" + position + ", " + (position + bytes.length) + ")";
        }
    }

    /** A file was truncated. */
    record Truncate(int number, Node.File node, String name, int size) implements OfFile {
        @Override
        public void applyTo(FileContent content) {
            content.truncate(size);
        }

        @Override
        public String toString() {
            return "truncate " + name + " to " + size;
        }
    }
}
