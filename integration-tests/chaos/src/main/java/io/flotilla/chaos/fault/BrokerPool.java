package io.flotilla.chaos.fault;

import java.util.Arrays;

/** A broker's thread pools and event loop groups, in which {@link FaultId#STUCK_THREAD} blocks a thread. */
public enum BrokerPool {
    REQUEST("broker-\\d+-request-.*"),
    RAFT_TASKS(".*-raft-tasks-.*"),
    RECONCILER("reconciler"),
    RETENTION("flotilla-retention"),
    TIMER("broker-\\d+-timer-.*"),
    RAFT_LOG(".*-raft-log-.*"),
    REPLICA_CREATIONS("replica-creations.*"),
    COMPACTION("flotilla-cleanup"),
    KAFKA_EVENT_LOOP("kafka-\\d+-.*"),
    RAFT_TIMER(".*-raft-timer-.*"),
    REPLICA_DELETIONS("replica-deletions"),
    CLEANER("flotilla-cleaner"),
    GRPC_EVENT_LOOP("grpc-.*-worker-ELG-.*"),
    RAFT_WORK(".*-raft-work-.*"),
    TOPIC_PURGER("topic-purger"),
    REPAIR("flotilla-repair-.*"),
    RAFT_EVENT_LOOP(".*-raft-net-.*"),
    CONTROLLER("controller"),
    METADATA_VOTERS("metadata-voters"),
    SERVED_REPLICAS("flotilla-served-replicas-.*"),
    GRPC_ACCEPTOR("grpc-.*-boss-ELG-.*"),
    RAFT_NOTIFY(".*-raft-notify-.*"),
    METADATA_SNAPSHOTS("metadata-snapshots"),
    RAFT_DIAL(".*-raft-dial-.*"),
    METADATA_LISTENERS("metadata-listeners"),
    RAFT_VOTES(".*-raft-votes-.*"),
    METADATA_CATCH_UP("metadata-catch-up"),
    HTTP("http-.*"),
    RAFT_HEARTBEAT(".*-raft-heartbeat-.*"),
    LEADER_REPORTER("leader-reporter"),
    ACCESS("broker-\\d+-access-.*"),
    FLUSH("flotilla-flush-.*"),
    RAFT_REPLIES(".*-raft-replies-.*"),
    LEADER_WORK("leader-work"),
    RAFT_ELECTIONS("raft-elections-.*"),
    CATCH_UP("flotilla-catch-up-\\d+"),
    THROTTLED_CATCH_UP("flotilla-catch-up-throttled-.*"),
    RAFT_FAILOVER(".*-raft-lost-.*"),
    SPACE_CLEANUP("space-cleanup-.*"),
    STALL_DETECTOR("disk-stall-detector-.*"),
    HEALTH_REPORTS("health-reports-.*"),
    LOG_WRITER("log-writer-.*"),
    STATUS("broker-\\d+-status-.*"),
    METADATA_LOG(".*-SegmentedRaftLogWorker.*"),
    RAFT_SIDELOAD(".*-raft-sideload-.*");

    private final String threadNames;

    BrokerPool(String threadNames) {
        this.threadNames = threadNames;
    }

    public static String[] names() {
        return Arrays.stream(values()).map(BrokerPool::name).toArray(String[]::new);
    }

    /** Returns the regular expression that the names of its threads match. */
    public String threadNames() {
        return threadNames;
    }
}
