package io.flotilla.broker.config;

import static io.flotilla.broker.config.ConfigKey.directory;
import static io.flotilla.broker.config.ConfigKey.file;
import static io.flotilla.broker.config.ConfigKey.integer;
import static io.flotilla.broker.config.ConfigKey.text;

import io.flotilla.metadata.Limits;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.repair.ScrubSettings;
import io.flotilla.raftlog.raft.LogSharing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Every setting of the broker. Names are Kafka's where they mean the same. */
public final class BrokerKeys {
    static final ConfigKey NODE_ID = integer(
                    "node.id",
                    0,
                    Integer.MAX_VALUE,
                    null,
                    "The broker's id. It must be unique in the cluster and never change.")
            .alias("broker.id");
    static final ConfigKey DATA_DIR = directory(
                    "data.dir",
                    null,
                    "The directory that holds all durable data. It is created and formatted at the first start.")
            .alias("log.dirs", "log.dir");
    static final ConfigKey RACK = text(
            "broker.rack", "", "The broker's failure domain. The replicas of a partition are spread across racks.");
    static final ConfigKey LISTENERS = text(
            "listeners",
            "GRPC://0.0.0.0:9094,INTERNAL://0.0.0.0:9095",
            "The addresses to bind: GRPC for clients and brokers, and INTERNAL for Raft. Optional are KAFKA for"
                    + " Kafka clients (KAFKA://0.0.0.0:9092), further Kafka listeners under other names, and HTTP or"
                    + " HTTPS for metrics and health checks (HTTP://127.0.0.1:9096).");
    static final ConfigKey ADVERTISED_LISTENERS = text(
            "advertised.listeners",
            "",
            "The addresses that clients and other brokers use for GRPC, INTERNAL and each Kafka listener. The"
                    + " default is 'listeners', with this machine's name in place of a wildcard address.");
    static final ConfigKey PROTOCOL_MAP = text(
            "listener.security.protocol.map",
            "",
            "The security protocol of each Kafka listener, as in HOST:PLAINTEXT,OUTSIDE:SASL_SSL. The protocols are"
                    + " PLAINTEXT, SSL, SASL_PLAINTEXT and SASL_SSL. KAFKA and a listener that is named after its"
                    + " protocol need no entry.");
    static final ConfigKey SEEDS = text(
            "cluster.seeds",
            null,
            "The 1, 3 or 5 brokers that form the cluster and hold its metadata, each as node id @ GRPC address:"
                    + " 1@host:9094,2@host:9094,3@host:9094. Every broker must have the same list.");

    static final ConfigKey NUM_PARTITIONS =
            integer("num.partitions", 1, 10_000, "1", "The default number of partitions of a new topic.");
    static final ConfigKey REPLICATION_FACTOR = integer(
            "default.replication.factor",
            1,
            7,
            "",
            "The default replication factor of a new topic. If not set, it is the number of seeds, up to 3.");
    static final ConfigKey AUTO_CREATE_TOPICS = text(
            "auto.create.topics.enable",
            "false",
            "If true, a topic is created with these defaults when a Kafka client first uses it. If false, topics"
                    + " must be created explicitly.");
    static final ConfigKey MESSAGE_MAX_BYTES = ConfigKey.defaultOf(
            TopicConfig.MAX_MESSAGE_BYTES,
            Limits.BATCH_BYTES_MIN,
            PartitionSettings.BATCH_BYTES_LIMIT,
            "The largest record batch in bytes, for topics that do not set max.message.bytes.");
    static final ConfigKey SEGMENT_BYTES = ConfigKey.defaultOf(
            TopicConfig.SEGMENT_BYTES,
            64 << 10,
            Limits.SEGMENT_BYTES_MAX,
            "The size in bytes at which a partition starts a new segment, for topics that do not set"
                    + " segment.bytes. A value below message.max.bytes counts as that.");

    static final ConfigKey RETENTION_MS = ConfigKey.defaultOf(
            TopicConfig.RETENTION_MS,
            -1,
            Long.MAX_VALUE,
            "The age in milliseconds after which records may be deleted, for topics that do not set retention.ms."
                    + " -1 means no limit.");
    static final ConfigKey RETENTION_BYTES = ConfigKey.defaultOf(
            TopicConfig.RETENTION_BYTES,
            -1,
            Long.MAX_VALUE,
            "The partition size in bytes above which the oldest records may be deleted, for topics that do not"
                    + " set retention.bytes. -1 means no limit.");
    static final ConfigKey RETENTION_CHECK_INTERVAL = integer(
            "log.retention.check.interval.ms",
            100,
            86_400_000,
            "300000",
            "How often the broker checks for segments to delete, in milliseconds.");

    static final ConfigKey DELETE_TOPICS =
            text("delete.topic.enable", "true", "If false, this broker rejects requests to delete a topic.");
    static final ConfigKey DELETE_GRACE = integer(
            "topic.delete.grace.ms",
            0,
            Limits.DELETE_GRACE_MILLIS_MAX,
            "3600000",
            "How long a topic that was deleted through this broker can be undeleted, in milliseconds. Its records"
                    + " use disk space until then. 0 deletes them at once.");

    static final ConfigKey SCRUB_INTERVAL = integer(
            "scrub.interval.ms",
            1_000,
            315_360_000_000L,
            Long.toString(ScrubSettings.DEFAULT.interval().toMillis()),
            "The time in milliseconds between two scrubs, which check all stored batches for disk corruption.");
    static final ConfigKey SCRUB_RATE = integer(
            "scrub.bytes.per.second",
            1 << 10,
            1L << 40,
            Long.toString(ScrubSettings.DEFAULT.bytesPerSecond()),
            "The read rate of a scrub, for the whole broker.");

    static final ConfigKey APPEND_BYTES = integer(
            "append.in.flight.bytes.max",
            4 << 20,
            Integer.MAX_VALUE,
            Integer.toString(128 << 20),
            "The limit on bytes of received but unacknowledged batches, for the whole broker. At the limit, the"
                    + " broker stops reading connections and streams, and refuses unary appends.");
    static final ConfigKey APPEND_STREAM_BYTES = integer(
            "append.stream.in.flight.bytes.max",
            1 << 20,
            256 << 20,
            Integer.toString(4 << 20),
            "The limit on unacknowledged bytes for one partition of an append stream. At the limit, the broker"
                    + " stops reading the stream.");
    static final ConfigKey APPEND_STREAM_PARTITIONS = integer(
            "append.stream.partitions.max",
            1_000, // clients rely on this minimum
            1_000_000,
            "10000",
            "The maximum number of partitions that one append stream can have open.");
    static final ConfigKey READ_WAITING = integer(
            "read.waiting.max",
            1,
            1_000_000,
            "10000",
            "The maximum number of unary reads that can wait for new records. Further reads return at once.");
    static final ConfigKey READ_STREAM_PARTITIONS = integer(
            "read.stream.partitions.max",
            1,
            1_000_000,
            "10000",
            "The maximum number of partitions assigned to one read stream.");
    static final ConfigKey CALLS_PER_CONNECTION = integer(
            "grpc.connection.calls.max",
            1,
            100_000,
            "1000",
            "The maximum number of concurrent calls on one gRPC connection.");
    static final ConfigKey REQUEST_THREADS = integer(
            "request.threads",
            0,
            1024,
            "0",
            "The number of threads that handle requests. 0 means twice the number of processors, and at least 4.");

    static final ConfigKey KAFKA_REQUEST_BYTES = integer(
            "socket.request.max.bytes",
            1 << 10,
            Integer.MAX_VALUE,
            Integer.toString(100 << 20),
            "The largest Kafka request in bytes, capped at append.in.flight.bytes.max. A larger request closes"
                    + " its connection.");
    static final ConfigKey KAFKA_REQUESTS_PER_CONNECTION = integer(
            "kafka.connection.requests.max",
            1,
            10_000,
            "64",
            "The maximum number of requests in flight on one Kafka connection. At the limit, the broker stops"
                    + " reading it.");
    static final ConfigKey KAFKA_CONNECTIONS = integer(
            "max.connections",
            1,
            Integer.MAX_VALUE,
            "10000",
            "The maximum number of Kafka connections over all listeners, capped at half the limit on open files."
                    + " Further connections wait.");
    static final ConfigKey KAFKA_CONNECTIONS_PER_IP = integer(
            "max.connections.per.ip",
            1,
            Integer.MAX_VALUE,
            Integer.toString(Integer.MAX_VALUE),
            "The maximum number of Kafka connections from one IP address. Further connections are closed.");
    static final ConfigKey KAFKA_IDLE = integer(
            "connections.max.idle.ms",
            -1,
            Long.MAX_VALUE,
            "600000",
            "The idle time in milliseconds after which a Kafka connection is closed. -1 means never. Clients"
                    + " reconnect when they need to.");
    static final ConfigKey KAFKA_FETCH_BYTES = integer(
            "fetch.max.bytes",
            1 << 10,
            Integer.MAX_VALUE,
            Integer.toString(55 << 20),
            "The largest response to a Kafka fetch, in bytes. The first batch is returned even if it is larger.");
    static final ConfigKey KAFKA_FETCH_IN_FLIGHT_BYTES = integer(
            "fetch.in.flight.bytes.max",
            4 << 20,
            Integer.MAX_VALUE,
            Integer.toString(64 << 20),
            "The limit on bytes of records that were read for Kafka clients but not yet sent, for the whole"
                    + " broker. At the limit, fetches wait.");
    static final ConfigKey KAFKA_FETCH_SESSIONS = integer(
            "max.incremental.fetch.session.cache.slots",
            0,
            Integer.MAX_VALUE,
            "1000",
            "The maximum number of Kafka fetch sessions. A consumer without one names all its partitions in each request.");
    static final String RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
    static final ConfigKey REPLICA_SELECTOR = text(
            "replica.selector.class",
            "",
            "With " + RACK_AWARE_SELECTOR + ", a Kafka consumer that sets client.rack reads from a caught-up"
                    + " replica whose broker.rack is the same. Otherwise consumers read from the leader.");

    static final ConfigKey ELECTION_TIMEOUT_MIN = integer(
            "raft.election.timeout.min.ms",
            50,
            600_000,
            "1000",
            "The minimum election timeout in milliseconds: how long a follower waits without hearing from its"
                    + " leader before it starts an election.");
    static final ConfigKey ELECTION_TIMEOUT_MAX = integer(
            "raft.election.timeout.max.ms", 51, 1_200_000, "2000", "The maximum election timeout in milliseconds.");
    static final ConfigKey RAFT_TRANSPORT = text(
            "raft.transport",
            "netty",
            "The transport of Raft messages: netty (Flotilla's own) or grpc (that of Apache Ratis). It must be"
                    + " the same on all brokers.");
    static final ConfigKey RAFT_TLS_CERTIFICATE = file(
            "raft.tls.certificate.file",
            "The PEM file with this broker's Raft certificate, which must name flotilla://<cluster"
                    + " id>/broker/<node id>-<directory id>. Setting it enables TLS for Raft.");
    static final ConfigKey RAFT_TLS_KEY = file(
            "raft.tls.key.file", "The PEM file with the private key of the Raft certificate, in unencrypted PKCS#8.");
    static final ConfigKey RAFT_TLS_CA = file(
            "raft.tls.ca.file",
            "The PEM file with the CAs that sign Raft certificates. It must be the same on all brokers.");
    static final ConfigKey RAFT_LOG_KEPT_BYTES = integer(
            "raft.log.kept.bytes.max",
            0,
            Integer.MAX_VALUE,
            Integer.toString(64 << 20),
            "The most bytes of Raft log that a partition keeps for replicas that lag or are down, while the write-ahead"
                    + " log has space for them. A replica that is further behind fetches another replica's files.");
    static final int WAL_BYTES = 512 << 20;
    static final ConfigKey RAFT_LOG_SHARED_BYTES = integer(
            "raft.log.shared.bytes",
            0,
            16L << 30,
            Integer.toString(WAL_BYTES),
            "The size of the write-ahead log that all partitions of this broker share, with group commit. 0 counts as"
                    + " the default.");
    static final ConfigKey RAFT_LOG_SIDELOAD_BYTES = integer(
            "raft.log.sideload.bytes.min",
            1,
            Integer.MAX_VALUE,
            Integer.toString(LogSharing.SIDELOADED_BYTES_MIN),
            "The size from which a Raft entry is written only to its segment. That costs one more fsync, and saves a"
                    + " second write.");
    static final ConfigKey REPLICA_FETCHES = integer(
            "replica.fetches.max",
            1,
            64,
            "2",
            "The maximum number of this broker's replicas that fetch files from other brokers at the same time.");
    static final ConfigKey REPLICA_FETCH_RATE = integer(
            "replica.fetch.bytes.per.second",
            64 << 10,
            Integer.MAX_VALUE,
            Integer.toString(Integer.MAX_VALUE),
            "The total rate at which this broker's replicas fetch files. They cannot catch up if it is below the rate"
                    + " at which their partitions are written.");
    static final ConfigKey SHUTDOWN_TIMEOUT = integer(
            "shutdown.timeout.ms",
            0,
            600_000,
            "10000",
            "The longest time in milliseconds that a graceful shutdown spends on leadership transfers.");

    static final ConfigKey WATCHDOG_TIMEOUT = integer(
            "watchdog.timeout.ms",
            0,
            3_600_000,
            "15000",
            "How long in milliseconds a thread may be stuck or the heap exhausted before the broker exits. A closed listener gets a third of it. 0 disables the watchdog, and other values count as at least 1000.");

    static final ConfigKey REPLICAS_MAX = integer(
            "replicas.max",
            0,
            100_000,
            "0",
            "The maximum number of replicas on this broker. A topic that does not fit on the brokers is refused."
                    + " 0 derives the limit from the heap; at feature level 1, also from direct memory and open files.");
    static final ConfigKey DISK_RESERVE = integer(
            "disk.reserve.bytes",
            0,
            Integer.MAX_VALUE,
            Integer.toString(256 << 20),
            "The free space in bytes to keep on the disk of data.dir. Below it, this broker's leaders refuse"
                    + " appends, and below half of it, its replicas pause. Both resume when space is freed. 0 disables the"
                    + " reserve. The default is at most an eighth of the disk.");
    static final ConfigKey DISK_CHECK_INTERVAL = integer(
            "disk.check.interval.ms",
            10,
            60_000,
            "1000",
            "How often the broker checks free disk space and failed replicas, in milliseconds.");
    static final ConfigKey DISK_STALL_TIMEOUT = integer(
            "disk.stall.timeout.ms",
            0,
            600_000,
            "5000",
            "How long a read, write or sync may take, in milliseconds, before the broker leaves its leaderships and clients to"
                    + " the other brokers. Values below 1000 count as 1000, except 0, which disables the detection of stalled and slow disks.");

    static final ConfigKey HEARTBEAT_INTERVAL = integer(
            "broker.heartbeat.interval.ms",
            10,
            600_000,
            "2000",
            "How often a broker sends a heartbeat to the metadata leader, in milliseconds.");
    static final ConfigKey SESSION_TIMEOUT = integer(
            "broker.session.timeout.ms",
            100,
            3_600_000,
            "9000",
            "The time in milliseconds without a heartbeat after which a broker is fenced and gets no new"
                    + " replicas. Elections in its partitions do not wait for this.");
    static final ConfigKey REPLACEMENT_DELAY = integer(
            "dead.broker.replacement.delay.ms",
            0,
            31_536_000_000L,
            "1800000",
            "How long a broker must be fenced before its replicas are recreated on other brokers, in"
                    + " milliseconds. 0 means never.");
    static final ConfigKey MOVES_MAX = integer(
            "partition.moves.max",
            1,
            1_000,
            "8",
            "The maximum number of partitions in the cluster that move between brokers at the same time.");
    static final ConfigKey LEADER_RETURN_DELAY = integer(
            "leader.return.delay.ms",
            0,
            86_400_000,
            "5000",
            "How long a partition's preferred leader must be able to lead before leadership is transferred to it,"
                    + " in milliseconds.");
    static final ConfigKey METRICS_PARTITIONS = integer(
            "metrics.partitions.max",
            0,
            100_000,
            "1000",
            "The maximum number of replicas that get their own series in /metrics. Further replicas count only in"
                    + " the totals.");

    static final ConfigKey METRICS_GROUPS = integer(
            "metrics.groups.max",
            0,
            100_000,
            "500",
            "The maximum number of pairs of consumer group and topic that get lag series in /metrics, chosen in"
                    + " name order.");

    /** In the order of the manual. */
    public static final List<ConfigKey> ALL = Stream.concat(
                    Stream.of(
                            NODE_ID,
                            DATA_DIR,
                            RACK,
                            LISTENERS,
                            ADVERTISED_LISTENERS,
                            PROTOCOL_MAP,
                            SEEDS,
                            NUM_PARTITIONS,
                            REPLICATION_FACTOR,
                            AUTO_CREATE_TOPICS,
                            MESSAGE_MAX_BYTES,
                            SEGMENT_BYTES,
                            RETENTION_MS,
                            RETENTION_BYTES,
                            RETENTION_CHECK_INTERVAL,
                            DELETE_TOPICS,
                            DELETE_GRACE,
                            SCRUB_INTERVAL,
                            SCRUB_RATE,
                            APPEND_BYTES,
                            APPEND_STREAM_BYTES,
                            APPEND_STREAM_PARTITIONS,
                            READ_WAITING,
                            READ_STREAM_PARTITIONS,
                            CALLS_PER_CONNECTION,
                            REQUEST_THREADS,
                            KAFKA_REQUEST_BYTES,
                            KAFKA_REQUESTS_PER_CONNECTION,
                            KAFKA_CONNECTIONS,
                            KAFKA_CONNECTIONS_PER_IP,
                            KAFKA_IDLE,
                            KAFKA_FETCH_BYTES,
                            KAFKA_FETCH_IN_FLIGHT_BYTES,
                            KAFKA_FETCH_SESSIONS,
                            REPLICA_SELECTOR,
                            ELECTION_TIMEOUT_MIN,
                            ELECTION_TIMEOUT_MAX,
                            RAFT_TRANSPORT,
                            RAFT_TLS_CERTIFICATE,
                            RAFT_TLS_KEY,
                            RAFT_TLS_CA,
                            RAFT_LOG_KEPT_BYTES,
                            RAFT_LOG_SHARED_BYTES,
                            RAFT_LOG_SIDELOAD_BYTES,
                            REPLICA_FETCHES,
                            REPLICA_FETCH_RATE,
                            SHUTDOWN_TIMEOUT,
                            WATCHDOG_TIMEOUT,
                            REPLICAS_MAX,
                            DISK_RESERVE,
                            DISK_CHECK_INTERVAL,
                            DISK_STALL_TIMEOUT,
                            HEARTBEAT_INTERVAL,
                            SESSION_TIMEOUT,
                            REPLACEMENT_DELAY,
                            MOVES_MAX,
                            LEADER_RETURN_DELAY,
                            METRICS_PARTITIONS,
                            METRICS_GROUPS),
                    Stream.of(
                                    GroupKeys.ALL,
                                    GroupKeys.OF_SHARE_GROUPS,
                                    TransactionKeys.ALL,
                                    TopicKeys.ALL,
                                    ArchiveKeys.ALL,
                                    SecurityKeys.ALL,
                                    TokenKeys.ALL)
                            .flatMap(List::stream))
            .toList();

    /** The keys by name and by alias. */
    static final Map<String, ConfigKey> BY_NAME = byName();

    private BrokerKeys() {}

    private static Map<String, ConfigKey> byName() {
        Map<String, ConfigKey> keys = new LinkedHashMap<>();
        for (ConfigKey key : ALL) {
            keys.put(key.name(), key);
            key.aliases().forEach(alias -> keys.put(alias, key));
        }
        return Map.copyOf(keys);
    }
}
