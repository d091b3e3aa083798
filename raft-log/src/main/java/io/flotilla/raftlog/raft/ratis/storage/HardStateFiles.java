package io.flotilla.raftlog.raft.ratis.storage;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.io.DiskFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.jspecify.annotations.Nullable;

/**
 * Writes a member's hard state (Raft dissertation, §3.8), its term, vote and configuration, in Ratis's formats. Ratis's
 * own writer renames its temporary file even if the write failed, so a full disk leaves an empty file, and the member
 * continues as if the write had succeeded. Here a failed write keeps the previous file and is reported.
 *
 * <p>Ratis also never syncs the directory, so a member could vote twice after a power loss. Here the term and vote are
 * durable when they are written. {@link HardStateTracker} syncs a configuration before a purge depends on it.
 *
 * <p>Threading: thread-safe; {@link #getMetadata} never blocks.
 */
public final class HardStateFiles implements RaftStorageMetadataFile {
    /** Syncs a directory. Tests replace it. */
    @FunctionalInterface
    public interface DirectorySync {
        void sync(Path directory) throws IOException;
    }

    private final Path directory;
    private final DirectorySync directories;
    private final Consumer<IOException> voteFailed;
    private volatile RaftStorageMetadata vote;
    private volatile @Nullable IOException voteFailure;

    @GuardedBy("this")
    private boolean closed;

    /**
     * @param directory the group's directory
     * @param vote the term and vote that the file holds
     * @param voteFailed must stop the member, whose term in memory is ahead of its file
     */
    public HardStateFiles(
            Path directory, RaftStorageMetadata vote, DirectorySync directories, Consumer<IOException> voteFailed) {
        this.directory = directory;
        this.vote = vote;
        this.directories = directories;
        this.voteFailed = voteFailed;
    }

    /** Throws once a write of the vote has failed, which keeps the member from sending anything. */
    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
        IOException failure = voteFailure;
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
        return vote;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata newVote) throws IOException {
        if (newVote.equals(getMetadata())) {
            return;
        }
        if (closed) {
            throw new IOException("the vote in " + directory + " is not written, since its member has stopped");
        }
        try {
            writeVote(newVote);
            vote = newVote;
        } catch (IOException failure) {
            voteFailure = failure;
            voteFailed.accept(failure);
            throw failure;
        }
    }

    private void writeVote(RaftStorageMetadata newVote) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("term", Long.toString(newVote.getTerm()));
        properties.setProperty("votedFor", newVote.getVotedFor().toString());
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        properties.store(content, "");
        replace(GroupDirectories.metaFile(directory), content.toByteArray());
        directories.sync(GroupDirectories.current(directory));
    }

    public synchronized void writeConfiguration(LogEntryProto configuration) throws IOException {
        if (!closed) {
            replace(GroupDirectories.configurationFile(directory), configuration.toByteArray());
        }
    }

    /**
     * Disables all writes. An election thread can outlive its member, whose directory is then deleted or belongs to the
     * next member.
     */
    public synchronized void close() {
        closed = true;
    }

    private static void replace(Path file, byte[] content) throws IOException {
        // Not ".tmp", which Ratis may be writing for an InstallSnapshot at the same time.
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try (DiskFile written = DiskFile.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
            written.write(ByteBuffer.wrap(content), 0);
            written.force();
        } catch (IOException failure) {
            throw new IOException("cannot write " + file + "; check its disk: " + failure.getMessage(), failure);
        }
        Files.move(temporary, file, ATOMIC_MOVE);
    }
}
