package io.flotilla.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An in-memory disk that tracks the unsynced changes that a power cut may lose. */
public final class SimulatedDisk {
    /**
     * Is notified after each operation has taken effect. It may throw {@link PowerCut}, after which every operation
     * throws it.
     */
    public interface Observer {
        /**
         * @param operation describes the operation
         * @param changed whether the operation added an unsynced change; false for a sync
         */
        void operated(Supplier<String> operation, boolean changed);
    }

    private final Node.Directory root;
    private final SyncRule syncRule;
    private final SimulatedFileSystem fileSystem = new SimulatedFileSystem(this);
    private final List<Change> pending = new ArrayList<>();
    private final List<Node> delayed = new ArrayList<>();
    private Observer observer = (operation, changed) -> {};
    private IoRule ioRule = IoRule.HEALTHY;
    private int nodes;
    private int changes;
    private boolean off;

    /** An empty disk. */
    public SimulatedDisk(SyncRule syncRule) {
        this(new Node.Directory(0, new TreeMap<>()), 1, syncRule);
    }

    /** A disk on which everything is durable. */
    SimulatedDisk(Node.Directory root, int nodes, SyncRule syncRule) {
        this.root = root;
        this.nodes = nodes;
        this.syncRule = syncRule;
    }

    public FileSystem fileSystem() {
        return fileSystem;
    }

    public void observe(Observer newObserver) {
        observer = newObserver;
    }

    public void failBy(IoRule rule) {
        ioRule = rule;
    }

    IoRule ioRule() {
        return ioRule;
    }

    /** Returns the unsynced changes, oldest first. */
    List<Change> pending() {
        return pending;
    }

    Node.Directory root() {
        return root;
    }

    SyncRule syncRule() {
        return syncRule;
    }

    /**
     * Returns the first position at which the file differs from the first {@code size} given bytes, or -1 if they are
     * equal.
     */
    public int mismatch(Path file, byte[] expected, int size) throws NoSuchFileException {
        return fileAt((SimulatedPath) file).current().mismatch(expected, size);
    }

    // ---- What the file system asks for ------------------------------------------------------------------------------

    private @Nullable Node find(SimulatedPath path) {
        requirePower();
        Node node = root;
        for (String name : path.names()) {
            if (name.equals(".")) {
                continue;
            }
            Node next = node instanceof Node.Directory directory
                    ? directory.current().get(name)
                    : null;
            if (next == null) {
                return null;
            }
            node = next;
        }
        return node;
    }

    Node nodeAt(SimulatedPath path) throws NoSuchFileException {
        Node node = find(path);
        if (node == null) {
            throw new Absent(path);
        }
        return node;
    }

    /** Has no stack trace, because {@code Files.exists} causes it to be thrown often. */
    private static final class Absent extends NoSuchFileException {
        private static final long serialVersionUID = 1;

        Absent(SimulatedPath path) {
            super(path.toString());
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    boolean exists(SimulatedPath path) {
        return find(path) != null;
    }

    Node.File fileAt(SimulatedPath path) throws NoSuchFileException {
        if (nodeAt(path) instanceof Node.File file) {
            return file;
        }
        throw new NoSuchFileException(path.toString(), null, "is a directory");
    }

    Node.Directory directoryAt(SimulatedPath path) throws NoSuchFileException, NotDirectoryException {
        if (nodeAt(path) instanceof Node.Directory directory) {
            return directory;
        }
        throw new NotDirectoryException(path.toString());
    }

    Node.File createFile(SimulatedPath path)
            throws NoSuchFileException, NotDirectoryException, FileAlreadyExistsException {
        Node.File file = new Node.File(nodes++, FileContent.empty());
        create(path, file);
        return file;
    }

    void createDirectory(SimulatedPath path)
            throws NoSuchFileException, NotDirectoryException, FileAlreadyExistsException {
        create(path, new Node.Directory(nodes++, new TreeMap<>()));
    }

    /** Gives a node a name. For a file that has one, that is a hard link. */
    void create(SimulatedPath path, Node node)
            throws NoSuchFileException, NotDirectoryException, FileAlreadyExistsException {
        Node.Directory directory = directoryAt(path.getParent());
        if (directory.current().containsKey(path.name())) {
            throw new FileAlreadyExistsException(path.toString());
        }
        change(new Change.Create(changes++, directory, path.name(), node), directory);
    }

    void delete(SimulatedPath path) throws NoSuchFileException, NotDirectoryException, DirectoryNotEmptyException {
        if (nodeAt(path) instanceof Node.Directory deleted && !deleted.current().isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        Node.Directory directory = directoryAt(path.getParent());
        change(new Change.Delete(changes++, directory, path.name()), directory);
    }

    /** Renames a node, replacing any file with the target name. As in POSIX, two links to one file both stay. */
    void rename(SimulatedPath from, SimulatedPath to) throws NoSuchFileException, NotDirectoryException {
        Node node = nodeAt(from);
        Node.Directory directory = directoryAt(from.getParent());
        Node.Directory target = directoryAt(to.getParent());
        if (find(to) == node) {
            return;
        }
        if (directory == target) {
            change(new Change.Rename(changes++, directory, from.name(), to.name(), node), directory);
        } else {
            directory.current().remove(from.name());
            change(new Change.Move(changes++, target, directory, from.name(), to.name(), node), target);
        }
    }

    private void change(Change.OfDirectory change, Node.Directory directory) {
        change.applyTo(directory.current());
        changed(change);
    }

    void write(Node.File file, String name, int position, ByteBuffer source) {
        requirePower();
        byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        change(new Change.Write(changes++, file, name, position, bytes), file);
    }

    void truncate(Node.File file, String name, int size) {
        requirePower();
        if (size < file.current().size()) {
            change(new Change.Truncate(changes++, file, name, size), file);
        }
    }

    private void change(Change.OfFile change, Node.File file) {
        change.applyTo(file.current());
        changed(change);
    }

    private void changed(Change change) {
        pending.add(change);
        operated(change::toString, true);
    }

    void sync(Node node, String name) throws IOException {
        requirePower();
        boolean directory = node instanceof Node.Directory;
        switch (syncRule.of(name, directory)) {
            case DONE -> makeDurable(node);
            case DROPPED -> {}
            case DELAYED -> delayed.add(node);
            case REFUSED -> throw new IOException("Input/output error");
        }
        if (directory) {
            delayed.forEach(this::makeDurable);
            delayed.clear();
        }
        operated(() -> "sync " + name, false);
    }

    private void makeDurable(Node node) {
        List<Node> others = new ArrayList<>();
        for (Change unsynced : pending) {
            if (unsynced instanceof Change.Move move && (move.node() == node || move.source() == node)) {
                others.add(move.node() == node ? move.source() : move.node());
            }
        }
        pending.removeIf(change -> change.node() == node);
        if (node instanceof Node.File file) {
            file.sync();
        } else if (node instanceof Node.Directory directory) {
            directory.sync();
        }
        others.forEach(this::makeDurable);
    }

    private void operated(Supplier<String> operation, boolean changed) {
        try {
            observer.operated(operation, changed);
        } catch (PowerCut cut) {
            off = true;
            throw cut;
        }
    }

    void requirePower() {
        if (off) {
            throw new PowerCut();
        }
    }
}
