package io.flotilla.raftlog.raft.ratis.shared;

import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Keeps files of the ring free for the writer. Three times per cycle of the ring, it requests checkpoints from the
 * members that have written much. A checkpoint lets a member purge up to the previous one, so little needs to be copied
 * when a file is freed.
 *
 * <p>Threading: confined to one thread.
 */
final class Recycler {
    private static final int FREE_FILES = 2;
    private static final int CHECKPOINTS_PER_CYCLE = 3;

    private final FileRing ring;
    private final Collection<MemberLog> logs;
    private long announcedAt;

    /** @param logs a view of all that may have entries in the ring */
    Recycler(FileRing ring, Collection<MemberLog> logs) {
        this.ring = ring;
        this.logs = logs;
    }

    /** Runs after the writer has started a new file or tried to. */
    void run() throws IOException {
        try {
            List<SharedFile> files = ring.inUse();
            if (!files.isEmpty()) {
                announce(files.get(files.size() - 1).number());
            }
            for (int i = 0; i < files.size() - (ring.filesMax() - FREE_FILES); i++) {
                free(files.get(i));
            }
        } catch (IOException | RuntimeException | Error failure) {
            ring.stuck(new IOException(failure));
            throw failure;
        }
    }

    private void announce(long newest) {
        if (newest - announcedAt >= ring.filesMax() / CHECKPOINTS_PER_CYCLE) {
            announcedAt = newest;
            logs.forEach(log -> log.announceFreeing(newest));
        }
    }

    private void free(SharedFile oldest) throws IOException {
        for (MemberLog log : logs) {
            log.vacate(oldest.number(), oldest.number() + ring.filesMax() / 2);
        }
        ring.free(oldest);
    }
}
