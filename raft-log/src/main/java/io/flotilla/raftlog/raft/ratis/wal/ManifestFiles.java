package io.flotilla.raftlog.raft.ratis.wal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.io.DiskFullErrors;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two copies of the manifest. They are overwritten in place, which needs no free space, and one at a time, so that
 * one of them is always intact.
 *
 * <p>Threading: confined to the writer.
 */
final class ManifestFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestFiles.class);

    private final Path directory;
    private final List<Path> copies;

    /** The copy to write first: the other one is intact and durable. */
    private int next;

    ManifestFiles(Path directory) {
        this.directory = directory;
        this.copies = List.of(directory.resolve("manifest-0"), directory.resolve("manifest-1"));
    }

    /**
     * Returns the newest intact copy, after making it durable and repairing the other; empty if both are damaged.
     *
     * @throws IOException also if there is no intact copy and one cannot be read, which may be temporary
     */
    Optional<Manifest> recover() throws IOException {
        List<IOException> errors = new ArrayList<>();
        List<Optional<Manifest>> found = List.of(read(copies.get(0), errors), read(copies.get(1), errors));
        int newest = sequenceOf(found.get(1)) > sequenceOf(found.get(0)) ? 1 : 0;
        Optional<Manifest> manifest = found.get(newest);
        if (manifest.isEmpty() && !errors.isEmpty()) {
            throw errors.get(0);
        }
        if (manifest.isPresent()) {
            DurableFiles.rewrite(copies.get(newest)); // the last process may have ended before its sync
            next = 1 - newest;
            repair(manifest.get(), found.get(next).isEmpty());
        }
        return manifest;
    }

    /** Returns the newest intact copy without writing anything. */
    Manifest readNewest() throws IOException {
        List<IOException> errors = new ArrayList<>();
        Optional<Manifest> first = read(copies.get(0), errors);
        Optional<Manifest> second = read(copies.get(1), errors);
        return (sequenceOf(second) > sequenceOf(first) ? second : first)
                .orElseThrow(() -> errors.isEmpty()
                        ? new IOException("both copies of the manifest in " + directory + " are missing or damaged")
                        : errors.get(0));
    }

    private void repair(Manifest manifest, boolean isDamaged) {
        Path copy = copies.get(next);
        if (isDamaged) {
            LOG.warn("repairing {}, which is damaged or incomplete", copy);
        }
        try {
            writeNext(manifest.encode());
        } catch (IOException failure) {
            LOG.error("cannot repair {}, which is tried again with the next manifest; check its disk", copy, failure);
        }
    }

    private static long sequenceOf(Optional<Manifest> manifest) {
        return manifest.map(Manifest::sequence).orElse(-1L);
    }

    private static Optional<Manifest> read(Path copy, List<IOException> errors) throws IOException {
        byte[] bytes = {};
        try {
            bytes = Files.exists(copy) ? Files.readAllBytes(copy) : bytes;
        } catch (IOException unreadable) {
            errors.add(new IOException("cannot read " + copy + "; check its disk: " + unreadable, unreadable));
        }
        return Manifest.decode(ByteBuffer.wrap(bytes));
    }

    /** Makes both copies durable. */
    void write(Manifest manifest) throws IOException {
        ByteBuffer content = manifest.encode();
        writeNext(content);
        writeNext(content);
    }

    private void writeNext(ByteBuffer content) throws IOException {
        Path copy = copies.get(next);
        boolean isNew = !Files.exists(copy);
        try (DiskFile file = DiskFile.open(copy, CREATE, WRITE)) {
            if (file.size() < content.remaining()) { // with a reserve, in case the disk is full when it grows next
                file.write(ByteBuffer.allocate(WalFile.padded(2 * content.remaining())), 0);
            }
            file.write(content.duplicate(), 0);
            file.forceContent();
            if (isNew) {
                DurableFiles.syncDirectory(directory);
            }
        } catch (IOException failure) {
            if (isNew || !DiskFullErrors.isCauseOf(failure)) {
                Files.deleteIfExists(copy); // so that the next attempt gets other blocks
            }
            throw failure;
        }
        next = 1 - next;
    }
}
