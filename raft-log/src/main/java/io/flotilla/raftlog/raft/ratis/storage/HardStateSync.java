package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.ExternalHardState;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.com.google.common.collect.MapMaker;
import org.jspecify.annotations.Nullable;

/**
 * Makes a member's hard state, its term and vote, durable before any peer learns of it (Raft dissertation, §3.8). The
 * file is replaced by a rename, and Ratis never syncs the directory. After a power loss the old file can reappear, and
 * the member could vote twice in one term.
 *
 * <p>The directory is therefore synced once per change, before the first message that reveals the change. A failed sync
 * is not retried, because the kernel may have dropped the data. The state is kept per member instance, because a member
 * that reopens the group may have other files under the same name.
 *
 * <p>Threading: thread-safe; a caller blocks for the sync if the hard state has changed. Syncs run on this class's own
 * threads, because Ratis interrupts the threads that request votes when it no longer needs them.
 */
public final class HardStateSync implements AutoCloseable {
    private static final int THREADS = 4;
    private static final long IDLE_SECONDS = 10;
    private static final long CLOSE_SECONDS = 5;

    /** Syncs a directory. Tests replace it. */
    @FunctionalInterface
    public interface DirectorySync {
        void sync(Path directory) throws IOException;
    }

    private final DirectorySync directories;
    private final ThreadPoolExecutor threads;

    /** Compared by identity and referenced weakly, because a closed member holds much memory. */
    private final Map<RaftServer.Division, MemberState> members =
            new MapMaker().weakKeys().makeMap();

    /** @param name the name of the sync threads, which exit when idle */
    public HardStateSync(String name) {
        this(name, DurableFiles::syncDirectory);
    }

    public HardStateSync(String name, DirectorySync directories) {
        this.directories = directories;
        this.threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named(name));
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Returns when the member's term and vote are durable.
     *
     * @throws IOException if the sync failed or the thread was interrupted; the caller must not send its message
     */
    public void ensureDurable(RaftServer.Division member) throws IOException {
        if (member.getRaftStorage().getMetadataFile() instanceof ExternalHardState external) {
            var unused = external.getMetadata(); // durable when it is written, and throws if that has failed
            return;
        }
        MemberState memberState = members.computeIfAbsent(member, opened -> new MemberState());
        if (memberState.isDurable(member)) {
            return;
        }
        try {
            await(threads.submit(() -> memberState.makeDurable(member)));
        } catch (RejectedExecutionException closed) {
            throw new IOException("the transport is closed", closed);
        }
    }

    /** The sync state of one member's directory. */
    private final class MemberState {
        /** The last term and vote for which the directory was synced. */
        private volatile @Nullable RaftStorageMetadata durable;

        private volatile boolean failed;

        boolean isDurable(RaftServer.Division member) throws IOException {
            if (failed) {
                throw new IOException(
                        "the vote of " + member.getMemberId() + " could not be made durable before; it stays silent");
            }
            return metadataOf(member).equals(durable);
        }

        /** Synchronized, so that no sync starts after a failed one. */
        synchronized @Nullable Void makeDurable(RaftServer.Division member) throws IOException {
            if (isDurable(member)) { // synced by the call that this one waited for
                return null;
            }
            RaftStorageMetadata newest = metadataOf(member);
            try {
                directories.sync(
                        member.getRaftStorage().getStorageDir().getCurrentDir().toPath());
            } catch (IOException failure) {
                failed = true;
                // The group's owner stops the member, as for any failure of its log.
                member.getStateMachine().event().notifyLogFailed(failure, null);
                throw failure;
            }
            durable = newest;
            return null;
        }

        private static RaftStorageMetadata metadataOf(RaftServer.Division member) throws IOException {
            return member.getRaftStorage().getMetadataFile().getMetadata();
        }
    }

    private static void await(Future<?> synced) throws IOException {
        try {
            synced.get();
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before the vote was durable");
        }
    }

    /** Waits for running syncs to finish. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            boolean unused = threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
