package io.flotilla.client;

import io.flotilla.protocol.record.KeyHash;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Describes and changes the cluster. Each call blocks and is retried on other brokers while its error is retriable. It
 * fails with the last error, or with TIMEOUT after {@link ClientSettings#requestTimeout()}.
 *
 * <p>Threading: thread-safe.
 */
public interface Admin {
    /**
     * Creates a topic and returns it once the change is committed. Its partitions elect leaders right afterward.
     *
     * <p>If an attempt gets no response and the retry finds a topic with the same name and configuration, the call
     * succeeds. It cannot distinguish that topic from one that another client created at the same time.
     *
     * @throws io.flotilla.protocol.error.LogException TOPIC_ALREADY_EXISTS, INVALID_TOPIC_NAME,
     *     INVALID_PARTITION_COUNT, INVALID_REPLICATION_FACTOR or INVALID_CONFIG
     */
    TopicDescription createTopic(NewTopic topic);

    /**
     * A dry run of {@link #createTopic}: returns the topic that it would create, with a different id and possibly
     * different brokers.
     *
     * @throws io.flotilla.protocol.error.LogException as {@code createTopic} does; UNSUPPORTED_VERSION from older
     *     brokers
     */
    default TopicDescription planTopic(NewTopic topic) {
        throw new UnsupportedOperationException("this Admin plans no topics");
    }

    /**
     * Adds partitions to a topic and returns the topic. The new partitions elect leaders right afterward. Existing
     * records do not move, but a key's partition depends on the partition count, so its later records may go to another
     * partition. This SDK's producers use the new partitions after {@link ClientSettings#metadataMaxAge()}; consumers
     * read only what they are assigned.
     *
     * @param newTotalCount the total number of partitions afterward; the current number changes nothing, so the call
     *     may be repeated
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, or INVALID_PARTITION_COUNT for fewer than now,
     *     more than 10,000, or more than the brokers have capacity for
     */
    TopicDescription addPartitions(String topic, int newTotalCount);

    /**
     * A dry run of {@link #addPartitions}: returns the topic as it would be.
     *
     * @throws io.flotilla.protocol.error.LogException as {@code addPartitions} does; UNSUPPORTED_VERSION from older
     *     brokers
     */
    default TopicDescription planPartitions(String topic, int newTotalCount) {
        throw new UnsupportedOperationException("this Admin plans no topics");
    }

    /**
     * Changes some of a topic's settings, keeps the others, and returns the topic with all of them. Brokers apply the
     * change almost immediately.
     *
     * @param set the new values by name; {@code segment.bytes} can be changed from feature level 5
     * @param unset the names of the settings to reset to the responding broker's defaults; a setting that is not set is
     *     not an error
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, INVALID_CONFIG, or INVALID_REQUEST if a setting is
     *     in both arguments or both are empty
     */
    TopicDescription alterTopicConfig(String topic, Map<String, String> set, Collection<String> unset);

    /**
     * A dry run of {@link #alterTopicConfig}: returns the topic as it would be.
     *
     * @throws io.flotilla.protocol.error.LogException as {@code alterTopicConfig} does; UNSUPPORTED_VERSION from older
     *     brokers
     */
    default TopicDescription planTopicConfig(String topic, Map<String, String> set, Collection<String> unset) {
        throw new UnsupportedOperationException("this Admin plans no topics");
    }

    /**
     * Deletes a topic. Its records are kept for the brokers' {@code topic.delete.grace.ms}, during which
     * {@link #undeleteTopic} restores it. If an attempt gets no response and the retry finds no such topic, the call
     * succeeds.
     *
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC
     */
    void deleteTopic(String name);

    /**
     * Like {@link #deleteTopic}, but deletes the records immediately. This cannot be undone.
     *
     * @param nameOrId the topic's name, or the id of a topic that is already deleted
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC
     */
    void deleteTopicNow(String nameOrId);

    /**
     * Restores a deleted topic with its id, settings, partitions and records, and returns it.
     *
     * @param nameOrId its id, or its name if no other deleted topic has the same name
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC if there is no such deleted topic or it was purged,
     *     TOPIC_ALREADY_EXISTS if another topic has its name now, INVALID_REQUEST if several deleted topics have that
     *     name
     */
    TopicDescription undeleteTopic(String nameOrId);

    /** Lists the topics that can be restored, sorted by name and then with the most recently deleted first. */
    List<DeletedTopic> listDeletedTopics();

    /** Lists all topics except deleted ones, sorted by name. */
    List<TopicSummary> listTopics();

    /**
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC
     */
    TopicDescription describeTopic(String name);

    /**
     * Describes topics with the leaders, offsets and in-sync replicas of their partitions, as the replicas report them.
     * This takes up to two seconds if a broker does not respond.
     *
     * @param names empty for all topics
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC if one of them is unknown
     */
    List<TopicDescription> describeTopics(Collection<String> names);

    ClusterDescription describeCluster();

    /** Describes the broker at this address and its replicas. The call is not retried on other brokers. */
    BrokerStatus describeBroker(BrokerAddress address);

    /**
     * Describes the broker with this id and its replicas.
     *
     * @throws io.flotilla.protocol.error.LogException BROKER_NOT_AVAILABLE if the cluster has no such broker or it does
     *     not respond
     */
    BrokerStatus describeBroker(int brokerId);

    /**
     * Like {@link #describeBroker(BrokerAddress)}, with the statistics of the broker and of its replicas.
     *
     * @param partition describes only the replica of this partition; empty for all replicas
     */
    default BrokerStatus brokerStatistics(BrokerAddress address, Optional<TopicPartition> partition) {
        throw new UnsupportedOperationException("this Admin has no statistics");
    }

    /**
     * Like {@link #describeBroker(BrokerAddress)}, with the broker's alarms. The default implementation reports none.
     *
     * @param withStatistics whether the status includes what {@link #brokerStatistics} adds
     */
    default BrokerReport brokerReport(BrokerAddress address, boolean withStatistics) {
        return new BrokerReport(
                withStatistics ? brokerStatistics(address, Optional.empty()) : describeBroker(address), List.of());
    }

    /**
     * Returns the settings with which a broker was started, including the defaults. Brokers of 0.3.0 and older report none. Needs
     * Describe and DescribeConfigs on the cluster.
     */
    default List<BrokerReport.Setting> brokerSettings(BrokerAddress address) {
        throw new UnsupportedOperationException("this Admin has no settings of brokers");
    }

    /**
     * Resolves positions to offsets at each partition's leader. The call is linearizable: {@link Position#end()} covers
     * every record that was acknowledged before it. An explicit offset ({@link Position#offset}) is returned unchanged.
     *
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC or UNKNOWN_PARTITION
     */
    Map<TopicPartition, Long> listOffsets(Map<TopicPartition, Position> positions);

    /**
     * Permanently deletes a partition's records before an offset, on every replica. A consumer that requests them later
     * gets OFFSET_OUT_OF_RANGE with the remaining range, or follows its {@link OutOfRangePolicy}.
     *
     * @param offset the first record to keep, from 0 to the partition's end, which keeps none; an offset at or before
     *     the log start offset changes nothing
     * @return the new log start offset
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, UNKNOWN_PARTITION or OFFSET_OUT_OF_RANGE
     */
    long trim(TopicPartition partition, long offset);

    /**
     * Returns the newest record of a key in a compacted topic, among all that were acknowledged before the call. It
     * searches the partition that producers currently choose for the key.
     *
     * @return empty if the key has no record, or its newest record is a tombstone
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC; INVALID_REQUEST if the topic is not compacted;
     *     RECORD_TOO_LARGE for a value that was split into parts
     */
    default Optional<ConsumerRecord> get(String topic, byte[] key) {
        return get(
                new TopicPartition(
                        topic,
                        KeyHash.partitionOf(
                                key, describeTopic(topic).partitions().size())),
                key);
    }

    /** Like {@link #get(String, byte[])}, but searches the given partition. */
    default Optional<ConsumerRecord> get(TopicPartition partition, byte[] key) {
        throw new UnsupportedOperationException("this Admin looks up no keys");
    }

    /**
     * Prepares a broker for maintenance: moves leadership away from it and places no new replicas on it. Its existing
     * replicas stay. Wait until its {@link BrokerDescription#leaderCount()} is 0.
     *
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_BROKER
     */
    BrokerDescription drainBroker(int brokerId);

    /**
     * Reverses {@link #drainBroker}. Leadership returns automatically.
     *
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_BROKER
     */
    BrokerDescription undrainBroker(int brokerId);

    /**
     * Starts moving all replicas off a broker. When that is done, the broker is removed from the cluster and its
     * process can be stopped.
     *
     * <p>This call and the others that start an operation return immediately; use {@link #operation} to follow the
     * progress. Internal retries never start a second operation.
     *
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_BROKER; CONFLICT if it is already being decommissioned or
     *     is a voter of the metadata group; INVALID_REPLICATION_FACTOR if too few brokers would remain for a topic
     */
    OperationDescription decommissionBroker(int brokerId);

    /**
     * A dry run of {@link #decommissionBroker}.
     *
     * @throws io.flotilla.protocol.error.LogException as {@code decommissionBroker} does; UNSUPPORTED_VERSION from
     *     older brokers
     */
    default OperationPlan planDecommission(int brokerId) {
        throw new UnsupportedOperationException("this Admin does not plan operations");
    }

    /**
     * Starts moving a partition's replicas to other brokers. The partition stays readable and writable.
     *
     * @param brokerIds all brokers that should have a replica: 1 to 15 distinct ids, the preferred leader first
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, UNKNOWN_PARTITION, UNKNOWN_BROKER, INVALID_REQUEST
     *     for duplicate brokers, CONFLICT if the partition is already moving
     */
    OperationDescription movePartition(TopicPartition partition, List<Integer> brokerIds);

    /**
     * Describes the replicas of a partition that has permanently lost its majority, as a dry run of
     * {@link #recoverPartition}.
     *
     * @param survivorBrokerId the broker whose replica the partition would be recovered from
     * @return the voting replicas, the survivor's first
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, UNKNOWN_PARTITION, or INVALID_REQUEST if a
     *     majority is alive, or if the survivor's broker is down or has no voting replica
     */
    List<RecoverableReplica> recoverableReplicas(TopicPartition partition, int survivorBrokerId);

    /**
     * Starts recovering a partition that has permanently lost its majority from a single replica. This is a last resort
     * and cannot be undone: records that only the other replicas had are lost, even if they were acknowledged. The
     * operation is done when the partition has a leader again. The partition then returns to its topic's replication
     * factor, and brokers that come back quarantine their old replicas.
     *
     * @param survivorBrokerId the broker whose replica the partition is recovered from
     * @param acceptLoss {@code TOPIC-PARTITION}, the name of this partition, to confirm the loss
     * @throws io.flotilla.protocol.error.LogException as {@link #recoverableReplicas} does, and INVALID_REQUEST for a
     *     different name or if the survivor's replica is unusable
     */
    OperationDescription recoverPartition(TopicPartition partition, int survivorBrokerId, String acceptLoss);

    /**
     * A dry run of {@link #recoverCluster}.
     *
     * @throws io.flotilla.protocol.error.LogException CONFLICT while a majority of the metadata voters is available
     */
    default ClusterRecoveryPlan planClusterRecovery() {
        throw new UnsupportedOperationException("this Admin does not recover clusters");
    }

    /**
     * Continues the metadata and the partitions from the brokers that respond, after a majority of the metadata voters was
     * permanently lost. What only the lost brokers had is lost. The surviving brokers restart and complete the recovery by themselves.
     *
     * @param lostBrokerIds exactly those that {@link #planClusterRecovery} reports
     * @throws io.flotilla.protocol.error.LogException CONFLICT if other brokers are lost, or while a majority of the metadata
     *     voters is available, as it is after a recovery
     */
    default ClusterRecoveryPlan recoverCluster(List<Integer> lostBrokerIds) {
        throw new UnsupportedOperationException("this Admin does not recover clusters");
    }

    /**
     * A dry run of {@link #restartPartitionEmpty}: returns the replicas that it would abandon.
     *
     * @throws io.flotilla.protocol.error.LogException as {@code restartPartitionEmpty} does
     */
    default List<RecoverableReplica> planEmptyRestart(TopicPartition partition, int brokerId) {
        throw new UnsupportedOperationException("this Admin does not restart partitions");
    }

    /**
     * Restarts a partition that has no open replica left, without records and from offset 0. This cannot be undone. Replicas that
     * still exist are moved to their brokers' quarantine directories.
     *
     * @param brokerId   the broker that gets the first replica
     * @param acceptLoss {@code TOPIC-PARTITION}, to confirm the loss of all its records
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, UNKNOWN_PARTITION, UNKNOWN_BROKER; INVALID_REQUEST for another
     *     name and while a replica is open; UNSUPPORTED_VERSION below feature level 5
     */
    default OperationDescription restartPartitionEmpty(TopicPartition partition, int brokerId, String acceptLoss) {
        throw new UnsupportedOperationException("this Admin does not restart partitions");
    }

    /**
     * Starts changing the number of replicas of every partition of a topic.
     *
     * @param replicationFactor 1 to 15, and at most the number of brokers in service
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TOPIC, INVALID_REPLICATION_FACTOR, or CONFLICT if it is
     *     already being changed
     */
    OperationDescription changeReplicationFactor(String topic, int replicationFactor);

    /**
     * Starts spreading replicas, and then preferred leaders, evenly over the brokers in service.
     *
     * @throws io.flotilla.protocol.error.LogException CONFLICT if the cluster is already being rebalanced
     */
    OperationDescription rebalance();

    /**
     * A dry run of {@link #rebalance}.
     *
     * @throws io.flotilla.protocol.error.LogException as {@code rebalance} does; UNSUPPORTED_VERSION from older brokers
     */
    default OperationPlan planRebalance() {
        throw new UnsupportedOperationException("this Admin does not plan operations");
    }

    /**
     * Checks that this client has a permission, for dry runs.
     *
     * @param resource a literal name, not a prefix; {@link AccessResource#CLUSTER} stands for the cluster's users, ACLs
     *     and quotas
     * @throws io.flotilla.protocol.error.LogException NOT_AUTHORIZED; UNSUPPORTED_VERSION from older brokers
     */
    default void checkPermission(AccessOperation operation, AccessResource resource) {
        throw new UnsupportedOperationException("this Admin does not check permissions");
    }

    /**
     * Raises the cluster's feature level. This cannot be undone.
     *
     * @param featureLevel empty for the highest level that every registered broker supports
     * @return the level that is now in effect
     * @throws io.flotilla.protocol.error.LogException CONFLICT if a registered broker does not support the level;
     *     INVALID_REQUEST if it is lower than the cluster's
     */
    int upgradeCluster(OptionalInt featureLevel);

    /**
     * Lists the settings that were changed at run time: those of the cluster, then those of each broker.
     *
     * @throws io.flotilla.protocol.error.LogException UNSUPPORTED_VERSION from older brokers
     */
    default List<RuntimeSetting> settings() {
        throw new UnsupportedOperationException("this Admin has no run-time settings");
    }

    /**
     * Changes defaults for topics, such as {@code log.retention.ms}, or replication throttles, and returns all run-time
     * settings. A default of the cluster applies at once to every topic that has no value of its own.
     *
     * @param brokerId empty for the whole cluster
     * @param unset the names of the settings to remove; a setting that is not set is not an error
     * @throws io.flotilla.protocol.error.LogException INVALID_CONFIG; INVALID_REQUEST for an unknown broker or below
     *     feature level 5; UNSUPPORTED_VERSION from older brokers
     */
    default List<RuntimeSetting> alterSettings(
            OptionalInt brokerId, Map<String, String> set, Collection<String> unset) {
        throw new UnsupportedOperationException("this Admin has no run-time settings");
    }

    /**
     * A dry run of {@link #alterSettings}: returns the settings as they would be.
     *
     * @throws io.flotilla.protocol.error.LogException as {@code alterSettings} does
     */
    default List<RuntimeSetting> planSettings(OptionalInt brokerId, Map<String, String> set, Collection<String> unset) {
        throw new UnsupportedOperationException("this Admin has no run-time settings");
    }

    /**
     * Returns the level in force of each of a broker's loggers, sorted by name.
     *
     * @throws io.flotilla.protocol.error.LogException as {@link #describeBroker(int)} does; UNSUPPORTED_VERSION from older
     *     brokers
     */
    default Map<String, String> logLevels(int brokerId) {
        throw new UnsupportedOperationException("this Admin has no log levels");
    }

    /**
     * Changes log levels of a broker until it restarts, and returns all its levels.
     *
     * @param set ERROR, WARN, INFO, DEBUG or TRACE, by logger: {@code root}, a package or a class
     * @param unset the loggers that take their parent's level again
     * @throws io.flotilla.protocol.error.LogException as {@link #logLevels} does; INVALID_CONFIG for an unknown logger or
     *     level
     */
    default Map<String, String> alterLogLevels(int brokerId, Map<String, String> set, Collection<String> unset) {
        throw new UnsupportedOperationException("this Admin has no log levels");
    }

    /** Lists the running operations and the last 100 finished ones, oldest first. */
    List<OperationDescription> operations();

    /**
     * Describes one operation, with some of its remaining partitions.
     *
     * @param id 32 hexadecimal digits
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_OPERATION if it does not exist or is no longer listed
     */
    OperationDescription operation(String id);

    /**
     * Cancels a running operation. Completed moves are kept, and moves in progress are reverted. A finished operation
     * is returned unchanged.
     *
     * @param id 32 hexadecimal digits
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_OPERATION if it does not exist or is no longer listed;
     *     CONFLICT for a change of the replication factor, which must be changed again instead
     */
    OperationDescription cancelOperation(String id);

    /** Returns the admin client for consumer groups. */
    GroupAdmin groups();

    /** Returns the admin client for the backup and restores. */
    default BackupAdmin backup() {
        throw new UnsupportedOperationException("this Admin has no backup");
    }
}
