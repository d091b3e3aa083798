package io.flotilla.raftlog.raft;

import io.flotilla.raftlog.link.LinkObserver;
import io.flotilla.raftlog.tls.TlsFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import lombok.With;

/**
 * The settings of this process's Raft host. {@link #in} returns the defaults, and each {@code with} method changes one
 * part.
 *
 * @param directory holds one directory per group, named by its id
 * @param libraryProperties overrides for the consensus library, for experiments; those that break durability are
 *     rejected
 */
public record RaftSettings(
        Path directory,
        Address address,
        @With Elections elections,
        @With Log log,
        @With Proposals proposals,
        Checkpoints checkpoints,
        Work work,
        @With Transport transport,
        @With Map<String, String> libraryProperties) {
    private static final int KIB = 1024;
    private static final int MIB = 1024 * KIB;

    public RaftSettings {
        libraryProperties = Map.copyOf(libraryProperties);
        require(
                proposals.pendingBytesMax() >= log.entryBytesMax(),
                "pendingBytesMax",
                proposals.pendingBytesMax(),
                "no less than entryBytesMax " + log.entryBytesMax());
    }

    /** Returns the default settings. */
    public static RaftSettings in(Path directory) {
        return new RaftSettings(
                directory,
                Address.DEFAULT,
                Elections.DEFAULT,
                Log.DEFAULT,
                Proposals.DEFAULT,
                Checkpoints.DEFAULT,
                Work.DEFAULT,
                Transport.DEFAULT,
                Map.of());
    }

    public RaftSettings withAddress(String bindHost, String advertisedHost, int port) {
        Address changed = new Address(bindHost, advertisedHost, port);
        return new RaftSettings(
                directory, changed, elections, log, proposals, checkpoints, work, transport, libraryProperties);
    }

    /** Changes the timeouts of elections after the first. */
    public RaftSettings withElectionTimeout(Duration min, Duration max) {
        Elections changed = new Elections(min, max, elections.firstTimeoutMin(), elections.firstTimeoutMax());
        return withElections(changed);
    }

    public RaftSettings withCheckpoints(Duration interval, long bytes) {
        Checkpoints changed = new Checkpoints(interval, bytes);
        return new RaftSettings(
                directory, address, elections, log, proposals, changed, work, transport, libraryProperties);
    }

    public RaftSettings withWork(int threads, Duration closeTimeout) {
        Work changed = new Work(threads, closeTimeout);
        return new RaftSettings(
                directory, address, elections, log, proposals, checkpoints, changed, transport, libraryProperties);
    }

    /**
     * The address of the Raft port, which all groups share.
     *
     * @param bindHost the address to listen on
     * @param advertisedHost the address at which peers reach this host
     * @param port 0 to 65535; 0 picks a free port
     */
    public record Address(String bindHost, String advertisedHost, int port) {
        public static final Address DEFAULT = new Address("127.0.0.1", "127.0.0.1", 0);

        public Address {
            require(port >= 0 && port <= 65535, "port", port, "0 to 65535");
        }
    }

    /**
     * The election timeouts. Each timeout is drawn at random from its range.
     *
     * @param timeoutMin a follower that hears nothing for at least this long starts an election; heartbeats are sent
     *     twice as often
     * @param timeoutMax also the time after which a leader that cannot reach a quorum steps down
     * @param firstTimeoutMin replaces {@code timeoutMin} until a member has seen its first leader. It is short, so that
     *     a new group is available at once; the followers of a live leader reject the early candidate. It does not
     *     apply while more than {@link #FIRST_TIMEOUT_GROUPS_MAX} members of a host wait for their first leader
     * @param firstTimeoutMax replaces {@code timeoutMax} in the same way
     */
    public record Elections(
            Duration timeoutMin, Duration timeoutMax, Duration firstTimeoutMin, Duration firstTimeoutMax) {
        /**
         * With more waiting members, most elections would start before they can be won. Each fails, but costs every
         * broker a thread and a request per peer.
         */
        public static final int FIRST_TIMEOUT_GROUPS_MAX = 32;

        public static final Elections DEFAULT = new Elections(
                Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofMillis(150), Duration.ofMillis(500));
        /** For more than 200 groups over the gRPC transport, where none hibernates: fewer heartbeats, and a slower failover. */
        public static final Elections MANY_GROUPS = new Elections(
                Duration.ofSeconds(3), Duration.ofSeconds(6), Duration.ofMillis(500), Duration.ofSeconds(4));

        public Elections {
            requireRange("electionTimeout", timeoutMin, timeoutMax);
            requireRange("firstElectionTimeout", firstTimeoutMin, firstTimeoutMax);
        }

        private static void requireRange(String name, Duration min, Duration max) {
            require(min.toMillis() >= 10, name + "Min", min, "10 ms or more");
            require(max.compareTo(min) > 0, name + "Max", max, "more than " + name + "Min " + min);
        }
    }

    /**
     * The limits of the Raft log's entries and files.
     *
     * @param entryBytesMax the largest entry that may be proposed; by default a batch of 1 MiB and its envelope. Never
     *     lower it for existing logs: the library treats a larger entry as a torn write and truncates the log there
     * @param segmentBytes the size at which a log file is closed; all entries of the open file are on the heap
     * @param keptForPeersBytesMax the bytes of closed files that a group keeps for lagging or offline peers; a peer
     *     that lags further catches up from a snapshot. 0 keeps none
     * @param sharing which members share one write-ahead log
     */
    public record Log(
            int entryBytesMax,
            int segmentBytes,
            @With long keptForPeersBytesMax,
            @With LogSharing sharing) {
        public static final Log DEFAULT = new Log(MIB + 64 * KIB, 8 * MIB, 64L * MIB);

        public Log {
            require(
                    entryBytesMax >= KIB && entryBytesMax <= 64 * MIB,
                    "entryBytesMax",
                    entryBytesMax,
                    "1 KiB to 64 MiB");
            require(segmentBytes >= 64 * KIB, "segmentBytes", segmentBytes, "64 KiB or more");
            require(keptForPeersBytesMax >= 0, "keptForPeersBytesMax", keptForPeersBytesMax, "0 or more");
        }

        /** Creates settings in which each member writes its own files. */
        public Log(int entryBytesMax, int segmentBytes, long keptForPeersBytesMax) {
            this(entryBytesMax, segmentBytes, keptForPeersBytesMax, LogSharing.NONE);
        }
    }

    /**
     * The limits on pending proposals.
     *
     * @param pendingMax the most pending proposals per group; more fail as overloaded
     * @param pendingBytesMax their most bytes
     * @param timeout the time after which the outcome of a proposal, read barrier or leadership transfer is unknown
     */
    public record Proposals(int pendingMax, long pendingBytesMax, Duration timeout) {
        public static final Proposals DEFAULT = new Proposals(1024, 16 * MIB, Duration.ofSeconds(10));

        public Proposals {
            require(pendingMax >= 1, "pendingMax", pendingMax, "1 or more");
            require(pendingBytesMax >= MIB, "pendingBytesMax", pendingBytesMax, "1 MiB or more");
            requireSome("proposalTimeout", timeout);
        }
    }

    /**
     * The triggers of a checkpoint.
     *
     * @param interval the longest time that applied entries go without a checkpoint
     * @param bytes the applied bytes that trigger one earlier
     */
    public record Checkpoints(Duration interval, long bytes) {
        public static final Checkpoints DEFAULT = new Checkpoints(Duration.ofSeconds(30), 16 * MIB);

        public Checkpoints {
            requireSome("checkpointInterval", interval);
            require(bytes >= 1, "checkpointBytes", bytes, "1 or more");
        }
    }

    /**
     * The host's background work.
     *
     * @param threads the number of threads that open groups, take checkpoints and stop failed members
     * @param closeTimeout how long {@link RaftHost#close} and {@link RaftHost#remove} wait for members to stop
     */
    public record Work(int threads, Duration closeTimeout) {
        public static final Work DEFAULT = new Work(4, Duration.ofSeconds(30));

        public Work {
            require(threads >= 1, "workThreads", threads, "1 or more");
            requireSome("closeTimeout", closeTimeout);
        }
    }

    /**
     * The transport between hosts. All hosts of a cluster must use the same kind.
     *
     * @param kind the implementation
     * @param realm the cluster's id, at most 255 bytes of UTF-8; hosts with another one are rejected. Like all
     *     following components, it applies only to {@link Kind#NETTY}
     * @param appendsInFlightMax the most AppendEntries requests in flight to one follower of one group
     * @param appendBytesInFlightMax their most bytes; a single request may exceed it
     * @param peerBytesInFlightMax the same limit per peer, shared fairly by all groups
     * @param silenceMax the idle time after which a connection is closed; an idle peer is pinged first
     * @param threads the number of network threads
     * @param tls the files for mutual TLS; empty for plaintext without authentication
     * @param links notified of each connection, to isolate the host or inject faults; {@link LinkObserver#NONE} has no cost
     * @param plaintextAllowed whether peers without TLS are accepted despite {@code tls}, during a rolling switch to
     *     TLS
     * @param announcesCommits whether a leader sends an idle follower each new commit index at once, instead of on the
     *     next tick of the heartbeat scheduler; for followers that serve reads
     * @param resolver finds the peers; empty to connect to the addresses in the groups' configurations
     */
    public record Transport(
            @With Kind kind,
            @With String realm,
            int appendsInFlightMax,
            int appendBytesInFlightMax,
            int peerBytesInFlightMax,
            Duration silenceMax,
            int threads,
            Optional<TlsFiles> tls,
            @With LinkObserver links,
            boolean plaintextAllowed,
            @With boolean announcesCommits,
            @With Optional<PeerResolver> resolver) {
        private static final int REALM_BYTES_MAX = 255;

        public static final Transport DEFAULT = new Transport(
                Kind.NETTY, "", 8, 4 * MIB, 16 * MIB, Duration.ofSeconds(3), 2, Optional.empty(), LinkObserver.NONE);

        /** The transport implementations. */
        public enum Kind {
            /** The consensus library's gRPC transport. */
            GRPC,
            /** Flotilla's own transport. */
            NETTY
        }

        public Transport {
            int realmBytes = realm.getBytes(StandardCharsets.UTF_8).length;
            require(realmBytes <= REALM_BYTES_MAX, "realm", realm, "at most " + REALM_BYTES_MAX + " bytes");
            require(appendsInFlightMax >= 1, "appendsInFlightMax", appendsInFlightMax, "1 or more");
            require(appendBytesInFlightMax >= 1, "appendBytesInFlightMax", appendBytesInFlightMax, "1 or more");
            require(
                    peerBytesInFlightMax >= appendBytesInFlightMax,
                    "peerBytesInFlightMax",
                    peerBytesInFlightMax,
                    "no less than appendBytesInFlightMax " + appendBytesInFlightMax);
            requireSome("silenceMax", silenceMax);
            require(threads >= 1, "transportThreads", threads, "1 or more");
            require(tls.isEmpty() || kind == Kind.NETTY, "kind", kind, "NETTY, since tls is given");
        }

        /** Creates settings that require TLS of every peer, if TLS is configured. */
        public Transport(
                Kind kind,
                String realm,
                int appendsInFlightMax,
                int appendBytesInFlightMax,
                int peerBytesInFlightMax,
                Duration silenceMax,
                int threads,
                Optional<TlsFiles> tls,
                LinkObserver links) {
            this(
                    kind,
                    realm,
                    appendsInFlightMax,
                    appendBytesInFlightMax,
                    peerBytesInFlightMax,
                    silenceMax,
                    threads,
                    tls,
                    links,
                    false,
                    false,
                    Optional.empty());
        }

        public Transport withTls(TlsFiles changed) {
            return withTls(changed, false);
        }

        public Transport withTls(TlsFiles changed, boolean plainTextToo) {
            return new Transport(
                    kind,
                    realm,
                    appendsInFlightMax,
                    appendBytesInFlightMax,
                    peerBytesInFlightMax,
                    silenceMax,
                    threads,
                    Optional.of(changed),
                    links,
                    plainTextToo,
                    announcesCommits,
                    resolver);
        }
    }

    private static void requireSome(String name, Duration value) {
        require(value.toMillis() >= 1, name, value, "1 ms or more");
    }

    private static void require(boolean valid, String name, Object value, String allowed) {
        if (!valid) {
            throw new IllegalArgumentException(name + " is " + value + "; allowed: " + allowed);
        }
    }
}
