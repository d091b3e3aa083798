package io.flotilla.archive.context;

import io.flotilla.archive.format.ArchiveObjects;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.raft.PeerId;
import java.security.SecureRandom;

/**
 * The parts of a broker that its archive works with.
 *
 * @param objects reads the cluster's own archive and its sources
 * @param clock the cluster time
 */
public record ArchiveContext(
        ArchiveSettings settings,
        PeerId self,
        ClusterMetadata metadata,
        SteadyClock clock,
        Stores stores,
        ArchiveObjects objects,
        Throttle uploadThrottle,
        Problems problems) {
    private static final SecureRandom NONCES = new SecureRandom();

    /** The caller closes the stores. */
    public static ArchiveContext of(
            ArchiveSettings settings, PeerId self, ClusterMetadata metadata, SteadyClock clock) {
        Stores stores = new Stores(settings);
        return new ArchiveContext(
                settings,
                self,
                metadata,
                clock,
                stores,
                new ArchiveObjects(archive -> stores.of(metadata.image().archive(), archive)),
                new Throttle(settings.uploadBytesPerSecond()),
                new Problems(System::nanoTime));
    }

    /** Returns a number for the key of a new object. */
    public long nonce() {
        return NONCES.nextLong();
    }
}
