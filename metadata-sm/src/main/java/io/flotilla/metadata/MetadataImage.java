package io.flotilla.metadata;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All of the cluster's metadata at one version. Immutable; each change creates a new image that shares the unchanged
 * parts. Encoded form: {@code image.proto}.
 */
@CheckReturnValue
public final class MetadataImage {
    private final String clusterId;
    private final long version;
    private final int featureLevel;
    private final long nextProducerId;
    private final SortedMap<Integer, BrokerRegistration> brokers;
    private final Topics topics;
    private final List<Operation> operations;
    private final SortedMap<UUID, DeletedTopic> deletedTopics;
    private final UsedIds usedIds;
    private final MetadataVoters metadataVoters;
    private final Access access;
    private final RuntimeSettings settings;
    private final ArchiveState archive;

    /** Holds the parts of an image while it is built. */
    private static final class Builder {
        long version;
        int featureLevel;
        long nextProducerId;
        SortedMap<Integer, BrokerRegistration> brokers = Collections.emptySortedMap();
        Topics topics = Topics.NONE;
        List<Operation> operations = List.of();
        SortedMap<UUID, DeletedTopic> deletedTopics = Collections.emptySortedMap();
        UsedIds usedIds = UsedIds.NONE;
        MetadataVoters metadataVoters = MetadataVoters.UNKNOWN;
        Access access = Access.NONE;
        RuntimeSettings settings = RuntimeSettings.NONE;
        ArchiveState archive = ArchiveState.NONE;

        /** Gives the cluster's current defaults to the topics that have changed since a version that had them. */
        void inheritDefaults(Topics inheriting) {
            Map<String, String> defaults = settings.topicDefaults(SettingScope.CLUSTER);
            topics = topics.with(
                    List.of(),
                    topics.changedSince(inheriting).stream()
                            .flatMap(name -> topics.get(name).stream())
                            .filter(topic -> !topic.layers().clusterDefaults().equals(defaults))
                            .map(topic -> topic.inheriting(defaults))
                            .toList());
        }
    }

    private MetadataImage(String clusterId, Builder builder) {
        this.clusterId = clusterId;
        this.version = builder.version;
        this.featureLevel = builder.featureLevel;
        this.nextProducerId = builder.nextProducerId;
        this.brokers = Collections.unmodifiableSortedMap(builder.brokers);
        this.topics = builder.topics;
        this.operations = List.copyOf(builder.operations);
        this.deletedTopics = Collections.unmodifiableSortedMap(builder.deletedTopics);
        this.usedIds = builder.usedIds;
        this.metadataVoters = builder.metadataVoters;
        this.access = builder.access;
        this.settings = builder.settings;
        this.archive = builder.archive;
    }

    /** The image of a cluster in which nothing has happened yet: version 0. */
    public static MetadataImage empty(String clusterId) {
        return of(clusterId, 0, 0, List.of(), List.of());
    }

    /** Builds an image at the first feature level, without deleted topics and operations. */
    public static MetadataImage of(
            String clusterId,
            long version,
            long nextProducerId,
            Collection<BrokerRegistration> brokers,
            Collection<Topic> topics) {
        return of(
                clusterId,
                version,
                FeatureLevels.FIRST,
                nextProducerId,
                brokers,
                topics,
                List.of(),
                UsedIds.NONE,
                List.of(),
                MetadataVoters.UNKNOWN);
    }

    /** Builds an image without users, ACLs and quotas. */
    public static MetadataImage of(
            String clusterId,
            long version,
            int featureLevel,
            long nextProducerId,
            Collection<BrokerRegistration> brokers,
            Collection<Topic> topics,
            Collection<DeletedTopic> deletedTopics,
            UsedIds usedIds,
            List<Operation> operations,
            MetadataVoters metadataVoters) {
        SortedMap<Integer, BrokerRegistration> brokersById = new TreeMap<>();
        brokers.forEach(broker -> brokersById.put(broker.id(), broker));
        SortedMap<UUID, DeletedTopic> deletedById = new TreeMap<>();
        deletedTopics.forEach(deleted -> deletedById.put(deleted.topic().id(), deleted));
        Builder builder = new Builder();
        builder.version = version;
        builder.featureLevel = featureLevel;
        builder.nextProducerId = nextProducerId;
        builder.brokers = brokersById;
        builder.topics = Topics.NONE.with(List.of(), topics);
        builder.operations = operations;
        builder.deletedTopics = deletedById;
        builder.usedIds = usedIds;
        builder.metadataVoters = metadataVoters;
        builder.inheritDefaults(Topics.NONE);
        return new MetadataImage(clusterId, builder);
    }

    public String clusterId() {
        return clusterId;
    }

    /** Grows by one with each change, from 0. */
    public long version() {
        return version;
    }

    /** The cluster's feature level; see {@link FeatureLevels}. */
    public int featureLevel() {
        return featureLevel;
    }

    public boolean supports(Feature feature) {
        return feature.isEnabledAt(featureLevel);
    }

    /** The highest feature level that every registered broker supports. */
    public int newestFeatureLevel() {
        return brokers.values().stream()
                .mapToInt(broker -> broker.levels().max())
                .min()
                .orElse(featureLevel);
    }

    /** The first producer id that has not been allocated. */
    public long nextProducerId() {
        return nextProducerId;
    }

    /** By broker id. */
    public SortedMap<Integer, BrokerRegistration> brokers() {
        return brokers;
    }

    /** By name; without those that were deleted. */
    public SortedMap<String, Topic> topics() {
        return topics.sorted();
    }

    /**
     * Returns the sorted names of the topics that were created, changed or deleted since another image. Among images
     * that derive from each other, the time depends only on their number. Otherwise equal topics may be listed too.
     */
    public List<String> topicsChangedSince(MetadataImage earlier) {
        return topics.changedSince(earlier.topics).stream().sorted().toList();
    }

    public BrokerLoad loadOf(PeerId peer) {
        return topics.loadOf(peer);
    }

    /** All running operations and the last few that have ended, in the order in which they started. */
    public List<Operation> operations() {
        return operations;
    }

    public Optional<Operation> operation(UUID id) {
        return operations.stream()
                .filter(operation -> operation.id().equals(id))
                .findFirst();
    }

    /** The registration of this peer; empty if the broker was removed or now has another directory. */
    public Optional<BrokerRegistration> brokerOf(PeerId peer) {
        return broker(peer.nodeId()).filter(broker -> peer.hasDirectoryId(broker.directoryId()));
    }

    /** The topics that can still be undeleted, by id. */
    public SortedMap<UUID, DeletedTopic> deletedTopics() {
        return deletedTopics;
    }

    public UsedIds usedIds() {
        return usedIds;
    }

    /** The current and the target voters of the metadata, as its leader last reported them. */
    public MetadataVoters metadataVoters() {
        return metadataVoters;
    }

    /** Returns the users, ACLs and quotas; there are none without {@link Feature#ACCESS_CONTROL}. */
    public Access access() {
        return access;
    }

    public RuntimeSettings settings() {
        return settings;
    }

    public ArchiveState archive() {
        return archive;
    }

    /** Every topic that has replicas on disks, whether or not it was deleted. */
    public Stream<Topic> keptTopics() {
        return Stream.concat(
                topics().values().stream(), deletedTopics.values().stream().map(DeletedTopic::topic));
    }

    public Optional<BrokerRegistration> broker(int id) {
        return Optional.ofNullable(brokers.get(id));
    }

    public Optional<Topic> topic(String name) {
        return topics.get(name);
    }

    public Optional<Topic> topic(UUID id) {
        return topics.get(id);
    }

    /** Finds a partition of a topic that has not been purged, even if it was deleted. */
    public Optional<PartitionAssignment> keptPartition(PartitionId id) {
        return keptTopic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    public Optional<PartitionAssignment> partition(PartitionId id) {
        return topic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    /** Partitions of all topics, without those that were deleted. */
    public int partitionCount() {
        return topics.partitionCount();
    }

    /** Partitions of the topics that can still be undeleted. */
    public int deletedPartitionCount() {
        return deletedTopics.values().stream()
                .mapToInt(deleted -> deleted.topic().partitions().size())
                .sum();
    }

    /**
     * Returns replicas with their addresses, in the given order.
     *
     * <p>A peer of a directory that its broker no longer has gets the broker's current address. The process there
     * rejects messages for that peer, and the group continues with its majority.
     *
     * @return empty if the broker of some replica is not registered
     */
    public Optional<List<Peer>> addressesOf(List<PeerId> replicas) {
        List<Peer> peers = new ArrayList<>(replicas.size());
        for (PeerId replica : replicas) {
            BrokerRegistration broker = brokers.get(replica.nodeId());
            if (broker == null) {
                return Optional.empty();
            }
            peers.add(new Peer(replica, broker.raft().host(), broker.raft().port()));
        }
        return Optional.of(List.copyOf(peers));
    }

    /** Finds a topic that has not been purged, even if it was deleted. */
    public Optional<Topic> keptTopic(UUID id) {
        return topic(id).or(() -> Optional.ofNullable(deletedTopics.get(id)).map(DeletedTopic::topic));
    }

    /** Builds another version of the same cluster from its parts, sharing those that are unchanged. */
    MetadataImage with(
            long newVersion,
            int newFeatureLevel,
            long newNextProducerId,
            SortedMap<Integer, BrokerRegistration> newBrokers,
            Collection<String> topicsRemoved,
            Collection<Topic> topicsSet,
            SortedMap<UUID, DeletedTopic> newDeletedTopics,
            UsedIds newUsedIds,
            List<Operation> newOperations,
            MetadataVoters newMetadataVoters,
            Access newAccess,
            RuntimeSettings newSettings,
            ArchiveState newArchive) {
        return at(newVersion, builder -> {
            builder.featureLevel = newFeatureLevel;
            builder.nextProducerId = newNextProducerId;
            builder.brokers = newBrokers;
            builder.topics = topics.with(topicsRemoved, topicsSet);
            builder.deletedTopics = newDeletedTopics;
            builder.usedIds = newUsedIds;
            builder.operations = newOperations;
            builder.metadataVoters = newMetadataVoters;
            builder.access = newAccess;
            builder.settings = newSettings;
            builder.archive = newArchive;
        });
    }

    private MetadataImage next(Consumer<Builder> change) {
        return at(version + 1, change);
    }

    /** Returns another version, which shares the unchanged parts with this one. */
    private MetadataImage at(long newVersion, Consumer<Builder> change) {
        Builder builder = new Builder();
        builder.version = newVersion;
        builder.featureLevel = featureLevel;
        builder.nextProducerId = nextProducerId;
        builder.brokers = brokers;
        builder.topics = topics;
        builder.operations = operations;
        builder.deletedTopics = deletedTopics;
        builder.usedIds = usedIds;
        builder.metadataVoters = metadataVoters;
        builder.access = access;
        builder.settings = settings;
        builder.archive = archive;
        change.accept(builder);
        builder.inheritDefaults(builder.settings.equals(settings) ? topics : Topics.NONE);
        return new MetadataImage(clusterId, builder);
    }

    /** The next version, with this registration in place of any other of its id. */
    public MetadataImage with(BrokerRegistration broker) {
        SortedMap<Integer, BrokerRegistration> changed = new TreeMap<>(brokers);
        changed.put(broker.id(), broker);
        return next(builder -> builder.brokers = changed);
    }

    /** The next version, without the broker of this id and its settings. */
    public MetadataImage withoutBroker(int id) {
        SortedMap<Integer, BrokerRegistration> changed = new TreeMap<>(brokers);
        changed.remove(id);
        return next(builder -> {
            builder.brokers = changed;
            builder.settings = settings.with(SettingScope.broker(id), Map.of());
        });
    }

    /** The next version, with these operations in place of all others. */
    public MetadataImage withOperations(List<Operation> changed) {
        return next(builder -> builder.operations = changed);
    }

    /** Returns the version after {@code before}, with the id of a request that must not be applied again. */
    public MetadataImage withUsedId(UUID request, MetadataImage before) {
        return at(before.version + 1, builder -> builder.usedIds = usedIds.plus(List.of(request)));
    }

    /** Returns this image with the version after {@code before}, so that one command makes one version. */
    public MetadataImage asVersionAfter(MetadataImage before) {
        return at(before.version + 1, builder -> {});
    }

    /** The next version, with these topics in place of any others of their names. */
    public MetadataImage with(Collection<Topic> added) {
        return withTopics(topics.with(List.of(), added), deletedTopics, usedIds);
    }

    /** The next version, without this topic, which was not deleted before. */
    public MetadataImage withPurged(Topic topic) {
        return withTopics(
                topics.with(List.of(topic.name()), List.of()), deletedTopics, usedIds.plus(List.of(topic.id())));
    }

    /** The next version, in which this topic is deleted. */
    public MetadataImage withDeleted(DeletedTopic deleted) {
        Topics changed = topics.with(List.of(deleted.topic().name()), List.of());
        SortedMap<UUID, DeletedTopic> grown = new TreeMap<>(deletedTopics);
        grown.put(deleted.topic().id(), deleted);
        return withTopics(changed, grown, usedIds);
    }

    /** The next version, in which this deleted topic is restored. */
    public MetadataImage withUndeleted(DeletedTopic deleted) {
        Topics changed = topics.with(List.of(), List.of(deleted.topic()));
        SortedMap<UUID, DeletedTopic> shrunk = new TreeMap<>(deletedTopics);
        shrunk.remove(deleted.topic().id());
        return withTopics(changed, shrunk, usedIds);
    }

    /** The next version, without these deleted topics. */
    public MetadataImage withPurged(List<DeletedTopic> purged) {
        List<UUID> ids = purged.stream().map(deleted -> deleted.topic().id()).toList();
        SortedMap<UUID, DeletedTopic> shrunk = new TreeMap<>(deletedTopics);
        ids.forEach(id -> shrunk.remove(id));
        return withTopics(topics, shrunk, usedIds.plus(ids));
    }

    private MetadataImage withTopics(Topics changed, SortedMap<UUID, DeletedTopic> deleted, UsedIds purged) {
        return next(builder -> {
            builder.topics = changed;
            builder.deletedTopics = deleted;
            builder.usedIds = purged;
        });
    }

    /** The next version, at this feature level. */
    public MetadataImage withFeatureLevel(int level) {
        return next(builder -> builder.featureLevel = level);
    }

    /** The next version, with producer ids allocated up to this one, exclusive. */
    public MetadataImage withNextProducerId(long next) {
        return next(builder -> builder.nextProducerId = next);
    }

    /** The next version, with these voters of the metadata. */
    public MetadataImage with(MetadataVoters changed) {
        return next(builder -> builder.metadataVoters = changed);
    }

    /** Returns the next version, with these users, ACLs and quotas in place of all others. */
    public MetadataImage with(Access changed) {
        return next(builder -> builder.access = changed);
    }

    /** Returns the next version, with these run-time settings in place of all others. */
    public MetadataImage with(RuntimeSettings changed) {
        return next(builder -> builder.settings = changed);
    }

    /** Returns the next version, with this state of the backup. */
    public MetadataImage with(ArchiveState changed) {
        return next(builder -> builder.archive = changed);
    }

    /** Returns the same version with this state of the backup; used when an image is decoded. */
    public MetadataImage withLoadedArchive(ArchiveState stored) {
        return at(version, builder -> builder.archive = stored);
    }

    /** Returns the same version with these users, ACLs and quotas; used when an image is decoded. */
    public MetadataImage withLoadedAccess(Access stored) {
        return at(version, builder -> builder.access = stored);
    }

    /** Returns the same version with these run-time settings; used when an image is decoded. */
    public MetadataImage withLoadedSettings(RuntimeSettings stored) {
        return at(version, builder -> builder.settings = stored);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MetadataImage that
                && clusterId.equals(that.clusterId)
                && version == that.version
                && featureLevel == that.featureLevel
                && nextProducerId == that.nextProducerId
                && brokers.equals(that.brokers)
                && topics().equals(that.topics())
                && deletedTopics.equals(that.deletedTopics)
                && usedIds.equals(that.usedIds)
                && operations.equals(that.operations)
                && metadataVoters.equals(that.metadataVoters)
                && access.equals(that.access)
                && settings.equals(that.settings)
                && archive.equals(that.archive);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(version) * 31 + clusterId.hashCode();
    }

    /** Counts only: an image can be large. */
    @Override
    public String toString() {
        return "metadata of " + clusterId + " version=" + version + " brokers=" + brokers.size() + " topics="
                + topics().size();
    }
}
