package io.flotilla.raftlog.partition;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** What a broker's replicas share for their archives. Threading: thread-safe. */
public final class ArchiveAccess {
    /** The closed files that all captures together keep open. */
    public static final int PINNED_MAX = 1_024;

    private final Semaphore pins = new Semaphore(PINNED_MAX);
    private volatile @Nullable ArchiveReader reader;

    public Semaphore pins() {
        return pins;
    }

    public void readWith(ArchiveReader opened) {
        reader = opened;
    }

    public ArchiveReader reader() {
        ArchiveReader opened = reader;
        if (opened == null) {
            throw new Refused(ErrorCode.LEADER_NOT_READY, "this broker cannot read the object store yet; try again");
        }
        return opened;
    }
}
