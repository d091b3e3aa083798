package io.flotilla.metadata.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.io.Quarantine;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Optional;

/**
 * The latest durable snapshot, stored as one framed file in its own directory. It is replaced atomically (write a
 * temporary file, fsync, rename, fsync the directory), so a crash leaves the old snapshot or the new one. A second file
 * holds a snapshot fetched from another voter until it is installed.
 *
 * <p>Threading: not thread-safe; the owner makes one call per file at a time.
 */
public final class SnapshotFile {
    private static final Frame FRAME = new Frame(0x464C_4D53, "metadata snapshot", 256 << 20); // "FLMS"
    private static final String NAME = "metadata.snapshot";
    private static final String FETCHED_NAME = "metadata.snapshot.fetched";

    private final Path file;
    private final Path fetched;

    private SnapshotFile(Path directory) {
        this.file = directory.resolve(NAME);
        this.fetched = directory.resolve(FETCHED_NAME);
    }

    /** Creates the directory if it is missing. */
    public static SnapshotFile in(Path directory) throws IOException {
        DurableFiles.createDirectory(directory);
        return new SnapshotFile(directory);
    }

    /** Encodes a snapshot in the format of its file. */
    public static ByteBuffer encode(Snapshot snapshot) {
        io.flotilla.metadata.v1.Snapshot.Builder message = io.flotilla.metadata.v1.Snapshot.newBuilder()
                .setTerm(snapshot.position().term())
                .setIndex(snapshot.position().index())
                .setImage(ImageFormat.messageOf(snapshot.image()))
                .setFetched(snapshot.fetched());
        if (snapshot.groups().size() > 0) {
            message.setGroups(GroupFormat.messageOf(snapshot.groups()));
        }
        if (snapshot.transactions().size() > 0) {
            message.setTransactions(TransactionFormat.messageOf(snapshot.transactions()));
        }
        return FRAME.wrap(ImageFormat.bytesOf(message.build()));
    }

    /**
     * @param framed the result of {@link #encode}
     * @throws IOException if it is corrupt, or if a newer version wrote it
     */
    public static Snapshot decode(ByteBuffer framed) throws IOException {
        ByteBuffer payload = FRAME.unwrap(framed);
        try {
            io.flotilla.metadata.v1.Snapshot message = io.flotilla.metadata.v1.Snapshot.parseFrom(payload);
            return new Snapshot(
                    new LogPosition(message.getTerm(), message.getIndex()),
                    ImageFormat.imageOf(message.getImage()),
                    GroupFormat.groupsOf(message.getGroups()),
                    TransactionFormat.transactionsOf(message.getTransactions()),
                    message.getFetched());
        } catch (InvalidProtocolBufferException malformed) {
            throw new IOException("metadata snapshot is malformed although its CRC is right", malformed);
        } catch (IllegalArgumentException invalid) {
            throw new IOException("metadata snapshot contains an invalid value: " + invalid.getMessage(), invalid);
        }
    }

    /**
     * @return empty if none was ever written
     * @throws DamagedState if the file is corrupt: it was durable once, so starting without it would forget metadata
     * @throws IOException  if it cannot be read, or a newer version wrote it
     */
    public Optional<Snapshot> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(decode(ByteBuffer.wrap(Files.readAllBytes(file))));
        } catch (CorruptFrame corrupt) {
            throw new DamagedState(file + ": " + corrupt.getMessage(), LogPosition.NONE, corrupt);
        } catch (IOException unreadable) {
            throw new IOException(file + ": " + unreadable.getMessage(), unreadable);
        }
    }

    /** Replaces the snapshot; durable when this returns. */
    public void write(Snapshot snapshot) throws IOException {
        DurableFiles.replace(file, encode(snapshot));
    }

    /** Stores a fetched snapshot beside the one in use; durable when this returns. */
    public void writeFetched(Snapshot snapshot) throws IOException {
        DurableFiles.replace(fetched, encode(snapshot));
    }

    /** Returns the fetched snapshot that is not installed yet; empty if there is none or it is corrupt. */
    public Optional<Snapshot> readFetched() throws IOException {
        if (!Files.exists(fetched)) {
            return Optional.empty();
        }
        try {
            return Optional.of(decode(ByteBuffer.wrap(Files.readAllBytes(fetched))));
        } catch (CorruptFrame corrupt) {
            return Optional.empty(); // it is fetched again
        }
    }

    /** Replaces the snapshot with the fetched one; durable when this returns. */
    public void useFetched() throws IOException {
        Files.move(fetched, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        DurableFiles.syncDirectory(fetched.resolveSibling("."));
    }

    /** Deletes the fetched snapshot, if any. */
    public void dropFetched() throws IOException {
        Files.deleteIfExists(fetched);
    }

    /** Moves the snapshot into a directory and returns its new path; empty if there is none. */
    public Optional<Path> quarantine(Path directory) throws IOException {
        dropFetched();
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Path place = Quarantine.reserve(directory, NAME, Instant.now());
        Files.move(file, place, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.syncDirectory(directory);
        DurableFiles.syncDirectory(file.resolveSibling("."));
        return Optional.of(place);
    }
}
