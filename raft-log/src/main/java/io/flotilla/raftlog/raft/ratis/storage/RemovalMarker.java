package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The marker file of a group that is being deleted. The state machine's files and the Raft files cannot be deleted
 * atomically, so the marker is written first, then the state machine is deleted, then the Raft directory. The marker
 * lets startup distinguish an interrupted deletion from a lost state machine.
 *
 * <table>
 * <caption>Recovery after a crash</caption>
 * <tr><th>State</th><th>Directory of the member</th><th>Start</th></tr>
 * <tr><td>exists</td><td>marked</td><td>opens the member and removes the marker; the deletion had not happened</td></tr>
 * <tr><td>deleted</td><td>marked</td><td>deletes the directory</td></tr>
 * <tr><td>deleted</td><td>renamed, whole or in part</td><td>deletes the rest, {@link GroupDirectories#finishDeletions}</td></tr>
 * <tr><td>lost</td><td>not marked</td><td>puts the directory into quarantine</td></tr>
 * </table>
 */
public final class RemovalMarker {
    private static final String MARK = "removing";

    private RemovalMarker() {}

    /** Creates the marker, unless the member has no directory. */
    public static void create(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            DurableFiles.replace(directory.resolve(MARK), ByteBuffer.allocate(0)); // empty, so it fits on a full disk
        }
    }

    public static boolean exists(Path directory) {
        return Files.exists(directory.resolve(MARK));
    }

    public static void delete(Path directory) throws IOException {
        if (Files.deleteIfExists(directory.resolve(MARK))) {
            DurableFiles.syncDirectory(directory);
        }
    }
}
