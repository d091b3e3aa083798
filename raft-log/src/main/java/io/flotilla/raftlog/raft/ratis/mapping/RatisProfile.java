package io.flotilla.raftlog.raft.ratis.mapping;

import io.flotilla.raftlog.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Notification;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.ThreadPool;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Builds Ratis's configuration from the settings. Every value that differs from Ratis's default is here, with the
 * reason.
 */
public final class RatisProfile {
    /**
     * The allowance for what Ratis adds to an entry: term, index, client id, call id and lengths. Under 100 bytes
     * today.
     */
    static final int ENVELOPE_BYTES = 1024;

    /** The log's write buffer holds one entry and its length and checksum. */
    private static final int WRITE_BUFFER_EXTRA_BYTES = 8;

    private static final SizeInBytes PREALLOCATED_BYTES = SizeInBytes.valueOf("128KB");
    private static final SizeInBytes CLOSED_SEGMENTS_CACHE_BYTES = SizeInBytes.valueOf("4MB");
    private static final int CLOSED_SEGMENTS_CACHED = 2;
    private static final int ENTRIES_PER_SYNC_MAX = 128;
    private static final int STAGING_GAP_ENTRIES = 64;

    /** A learner that is silent for this long is given up. It requests to join again when it is back. */
    private static final Duration STAGING_SILENCE_MAX = Duration.ofSeconds(20);

    private static final int STOPPING_THREADS_MAX = 64;
    private static final TimeDuration REQUEST_TIMEOUT = TimeDuration.valueOf(10, TimeUnit.SECONDS);

    private static final Duration PAUSE_MAX = Duration.ofDays(7);
    private static final double LEASE_RATIO_MAX = 0.3;
    private static final Duration LEASE_MAX = Duration.ofMillis(300);

    /**
     * The first retries to an unreachable peer: ten at once, then for 4 s. Later ones come once per election timeout.
     */
    private static final String FIRST_RETRIES = "10ms,10, 200ms,20, ";

    /**
     * The values that durability depends on. Ratis allows others, which could acknowledge entries that are not durable.
     */
    private static final Map<String, Boolean> REQUIRED = Map.of(
            Log.ASYNC_FLUSH_ENABLED_KEY, false,
            Log.UNSAFE_FLUSH_ENABLED_KEY, false,
            Log.USE_MEMORY_KEY, false,
            Log.APPEND_ENTRIES_COMPOSE_ENABLED_KEY, true,
            Log.StateMachineData.SYNC_KEY, true,
            LeaderElection.PRE_VOTE_KEY, true,
            Log.Appender.INSTALL_SNAPSHOT_ENABLED_KEY, false);

    private RatisProfile() {}

    /** @throws IllegalArgumentException if the settings could lose acknowledged entries */
    public static RaftProperties of(RaftSettings settings) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.directory().toFile()));
        elections(properties, settings);
        log(properties, settings);
        snapshots(properties);
        threads(properties);
        settings.libraryProperties().forEach(properties::set);
        refuseUnsafe(properties);
        return properties;
    }

    private static void elections(RaftProperties properties, RaftSettings settings) {
        Rpc.setTimeoutMin(properties, time(settings.elections().timeoutMin()));
        Rpc.setTimeoutMax(properties, time(settings.elections().timeoutMax()));
        Rpc.setFirstElectionTimeoutMin(properties, time(settings.elections().firstTimeoutMin()));
        Rpc.setFirstElectionTimeoutMax(properties, time(settings.elections().firstTimeoutMax()));
        Rpc.setRequestTimeout(properties, REQUEST_TIMEOUT);
        // Without Pre-Vote, a single member that has lost the leader would depose it.
        LeaderElection.setPreVote(properties, true);
        // After a pause of the JVM, Ratis would make all leaders step down, although their followers may still be
        // waiting for them. One that has been replaced finds out from a response, or from its check of the quorum.
        LeaderElection.setLeaderStepDownWaitTime(properties, time(PAUSE_MAX));
        // By default Ratis closes all groups after a pause of a minute. A pause can cost leadership but not safety,
        // because ReadIndex counts only responses to later requests. A machine that was suspended can continue.
        RaftServerConfigKeys.setCloseThreshold(properties, time(PAUSE_MAX));
        Notification.setNoLeaderTimeout(properties, time(STAGING_SILENCE_MAX));
        // Counts entries: the default of 1000 could be 1 GiB of ours.
        RaftServerConfigKeys.setStagingCatchupGap(properties, STAGING_GAP_ENTRIES);
        RaftServerConfigKeys.setStagingTimeout(properties, time(STAGING_SILENCE_MAX));
        Read.setOption(properties, Read.Option.LINEARIZABLE);
        // Ratis confirms a read again after ReadIndexBarrier has. Within the lease that needs no second round trip.
        Read.setLeaderLeaseEnabled(properties, true);
        Read.setLeaderLeaseTimeoutRatio(
                properties, leaseRatio(settings.elections().timeoutMin()));
    }

    /**
     * Returns the leader lease as a fraction of the minimum election timeout. No read depends on the lease alone. Fast
     * failover waits equally long for a lost leader to reconnect.
     */
    private static double leaseRatio(Duration timeoutMin) {
        return Math.min(LEASE_RATIO_MAX, (double) LEASE_MAX.toMillis() / timeoutMin.toMillis());
    }

    private static void log(RaftProperties properties, RaftSettings settings) {
        int appendBytes = appendBytesMax(settings);
        // Limits both the largest entry and the largest batch sent to a follower.
        Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(appendBytes));
        // Direct memory, allocated up front for each group: the default of 8 MB is 8 GB for 1000 groups.
        Log.setWriteBufferSize(properties, SizeInBytes.valueOf(appendBytes + WRITE_BUFFER_EXTRA_BYTES));
        Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(settings.log().segmentBytes()));
        // Written as zeros at each roll and each restart.
        Log.setPreallocatedSize(properties, PREALLOCATED_BYTES);
        Log.setSegmentCacheNumMax(properties, CLOSED_SEGMENTS_CACHED);
        Log.setSegmentCacheSizeMax(properties, CLOSED_SEGMENTS_CACHE_BYTES);
        Log.setForceSyncNum(properties, ENTRIES_PER_SYNC_MAX);
        // Either would acknowledge entries that are not on disk.
        Log.setAsyncFlushEnabled(properties, false);
        Log.setUnsafeFlushEnabled(properties, false);
        // Without it a follower whose write failed still acknowledges later entries.
        Log.setAppendEntriesComposeEnabled(properties, true);
        // Would add an entry of its own for each advance of the commit index.
        Log.setLogMetadataEnabled(properties, false);
        // A torn write ends the log. LostEntriesCheck distinguishes that from lost entries.
        Log.setCorruptionPolicy(properties, Log.CorruptionPolicy.WARN_AND_RETURN);
        Log.StateMachineData.setSync(properties, true);
        Log.StateMachineData.setCachingEnabled(properties, true);
        // A full queue blocks under the member's lock, so it must hold all pending proposals.
        Log.setQueueElementLimit(properties, settings.proposals().pendingMax());
        Log.setQueueByteLimit(
                properties, SizeInBytes.valueOf(settings.proposals().pendingBytesMax()));
        // PurgeLimit decides what is purged, so Ratis must not wait for a larger gap.
        Log.setPurgeGap(properties, 1);
        Log.Appender.setWaitTimeMin(properties, time(Duration.ZERO));
        // By default a leader retries an unreachable peer only every 5 s, and the sleep cannot be interrupted.
        Log.Appender.setRetryPolicy(
                properties, FIRST_RETRIES + settings.elections().timeoutMin().toMillis() + "ms," + Integer.MAX_VALUE);
    }

    private static void snapshots(RaftProperties properties) {
        Log.Appender.setInstallSnapshotEnabled(properties, false);
    }

    private static void threads(RaftProperties properties) {
        // A cached pool with a size never grows past one thread.
        // Groups are added one by one, so this pool only stops them,
        // and each stop sleeps for up to a second.
        ThreadPool.setProxyCached(properties, false);
        ThreadPool.setProxySize(properties, STOPPING_THREADS_MAX);
        ThreadPool.setClientCached(properties, true);
        ThreadPool.setClientSize(properties, 0);
    }

    private static void refuseUnsafe(RaftProperties properties) {
        REQUIRED.forEach((key, required) -> {
            Boolean value = properties.getBoolean(key, required);
            if (!value.equals(required)) {
                throw new IllegalArgumentException("libraryProperties sets " + key + " to " + value
                        + ", with which acknowledged entries can be lost; remove it");
            }
        });
    }

    /** Returns the size of the largest entry, including Ratis's envelope. */
    public static int appendBytesMax(RaftSettings settings) {
        return settings.log().entryBytesMax() + ENVELOPE_BYTES;
    }

    public static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
