package io.flotilla.metadata;

import io.flotilla.metadata.access.AccessChange;
import io.flotilla.metadata.archive.ArchiveCommand;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * A replicated command that changes the metadata. The proposer generates random ids and the metadata leader stamps
 * times, so every replica that applies the command gets the same result. Any value can be proposed; the rules validate
 * it and reject a bad one with {@link Outcome.Rejected}. Encoded form: {@code command.proto}.
 */
public sealed interface MetadataCommand {
    <R> R match(Cases<R> cases);

    /** Returns the command with this time, in milliseconds since the epoch; unchanged if it carries no time. */
    default MetadataCommand stampedAt(long millis) {
        return this;
    }

    /** One method per command; a command left out does not compile. */
    interface Cases<R> {
        R registerBroker(RegisterBroker command);

        R createTopic(CreateTopic command);

        R deleteTopic(DeleteTopic command);

        R reportLeaders(ReportLeaders command);

        R claimReplicas(ClaimReplicas command);

        R allocateProducerIds(AllocateProducerIds command);

        R drainBroker(DrainBroker command);

        R fenceBroker(FenceBroker command);

        R reportDisk(ReportDisk command);

        R startOperation(StartOperation command);

        R endOperation(EndOperation command);

        R assignTargets(AssignTargets command);

        R addPartitions(AddPartitions command);

        R alterTopicConfig(AlterTopicConfig command);

        R undeleteTopic(UndeleteTopic command);

        R purgeTopic(PurgeTopic command);

        R raiseFeatureLevel(RaiseFeatureLevel command);

        R changeGroups(ChangeGroups command);

        R changeMetadataVoters(ChangeMetadataVoters command);

        R idempotent(Idempotent command);

        R changeAccess(ChangeAccess command);

        R alterSettings(AlterSettings command);

        R changeTransactions(ChangeTransactions command);

        R changeArchive(ChangeArchive command);

        R restoreTopic(RestoreTopic command);
    }

    /**
     * Registers a broker's identity and addresses; sent at each start. The result is {@link Result.BrokerRegistered}.
     *
     * @param rack empty if unknown
     * @param replicasMax its replica capacity; 0 for no limit
     * @param levels the feature levels that its release supports
     * @param kafka the address of its first Kafka listener; empty if it has none
     * @param kafkaListeners the addresses of its Kafka listeners by name; empty if the only one is KAFKA
     */
    record RegisterBroker(
            int id,
            String directoryId,
            Endpoint grpc,
            Endpoint raft,
            String rack,
            long proposedAtMillis,
            int replicasMax,
            FeatureLevels levels,
            Optional<Endpoint> kafka,
            Map<String, Endpoint> kafkaListeners)
            implements MetadataCommand {
        public RegisterBroker {
            kafkaListeners = Collections.unmodifiableMap(new TreeMap<>(kafkaListeners));
        }

        /** For a broker without named Kafka listeners. */
        public RegisterBroker(
                int id,
                String directoryId,
                Endpoint grpc,
                Endpoint raft,
                String rack,
                long proposedAtMillis,
                int replicasMax,
                FeatureLevels levels,
                Optional<Endpoint> kafka) {
            this(id, directoryId, grpc, raft, rack, proposedAtMillis, replicasMax, levels, kafka, Map.of());
        }

        /** For a broker without a Kafka listener. */
        public RegisterBroker(
                int id,
                String directoryId,
                Endpoint grpc,
                Endpoint raft,
                String rack,
                long proposedAtMillis,
                int replicasMax,
                FeatureLevels levels) {
            this(id, directoryId, grpc, raft, rack, proposedAtMillis, replicasMax, levels, Optional.empty());
        }

        /** For a broker that reports no feature levels. */
        public RegisterBroker(
                int id,
                String directoryId,
                Endpoint grpc,
                Endpoint raft,
                String rack,
                long proposedAtMillis,
                int replicasMax) {
            this(id, directoryId, grpc, raft, rack, proposedAtMillis, replicasMax, FeatureLevels.FIRST_ONLY);
        }

        @Override
        public RegisterBroker stampedAt(long millis) {
            return new RegisterBroker(
                    id, directoryId, grpc, raft, rack, millis, replicasMax, levels, kafka, kafkaListeners);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.registerBroker(this);
        }
    }

    /**
     * Creates a topic. The result is {@link Result.TopicCreated}.
     *
     * @param id random, generated by the proposer
     * @param config settings by name; see {@link TopicConfig}
     * @param brokerKeys the settings in {@code config} that are the proposing broker's defaults; from feature level 5
     * @param assignments the brokers of each partition, the preferred leader first, from feature level 5; empty to let
     *     the cluster choose
     */
    record CreateTopic(
            UUID id,
            String name,
            int partitionCount,
            int replicationFactor,
            Map<String, String> config,
            Set<String> brokerKeys,
            List<List<Integer>> assignments)
            implements MetadataCommand {
        public CreateTopic {
            config = Collections.unmodifiableMap(new TreeMap<>(config));
            brokerKeys = Collections.unmodifiableSet(new TreeSet<>(brokerKeys));
            assignments = assignments.stream().map(List::copyOf).toList();
        }

        /** For a topic that the cluster places and that has only settings of its own. */
        public CreateTopic(
                UUID id, String name, int partitionCount, int replicationFactor, Map<String, String> config) {
            this(id, name, partitionCount, replicationFactor, config, Set.of(), List.of());
        }

        /** Returns the command with one partition for each assignment; there must be one or more. */
        public CreateTopic placedOn(List<List<Integer>> brokers) {
            return new CreateTopic(id, name, brokers.size(), brokers.get(0).size(), config, brokerKeys, brokers);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.createTopic(this);
        }
    }

    /**
     * Removes a topic from the namespace. Its records stay until its grace period ends and it is purged, so it can be
     * undeleted. The result is {@link Result.TopicDeleted}.
     *
     * @param name the topic's name, or the id of an already deleted topic to purge it with no grace period
     * @param proposedAtMillis the metadata leader's cluster time, in milliseconds since the epoch
     * @param graceMillis 0 purges the topic immediately
     */
    record DeleteTopic(String name, long proposedAtMillis, long graceMillis) implements MetadataCommand {
        /** Deletes a topic immediately and irreversibly. */
        public DeleteTopic(String name) {
            this(name, 0, 0);
        }

        @Override
        public DeleteTopic stampedAt(long millis) {
            return new DeleteTopic(name, millis, graceMillis);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.deleteTopic(this);
        }
    }

    /**
     * Adds partitions to a topic. The command gives the resulting count, which makes it idempotent. The result is
     * {@link Result.PartitionsAdded}.
     *
     * @param assignments of the new partitions, as in {@link CreateTopic}
     */
    record AddPartitions(String topicName, int newTotalCount, List<List<Integer>> assignments)
            implements MetadataCommand {
        public AddPartitions {
            assignments = assignments.stream().map(List::copyOf).toList();
        }

        /** For partitions that the cluster places. */
        public AddPartitions(String topicName, int newTotalCount) {
            this(topicName, newTotalCount, List.of());
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.addPartitions(this);
        }
    }

    /**
     * Changes some of a topic's settings and leaves the others. The result is {@link Result.TopicConfigAltered}.
     *
     * @param set new values by name; see {@link TopicConfig}
     * @param remove names of settings to reset to their defaults; one that is not set is ignored
     * @param brokerKeys the settings in {@code set} that are the proposing broker's defaults; from feature level 5
     */
    record AlterTopicConfig(String topicName, Map<String, String> set, Set<String> remove, Set<String> brokerKeys)
            implements MetadataCommand {
        public AlterTopicConfig {
            set = Collections.unmodifiableMap(new TreeMap<>(set));
            remove = Collections.unmodifiableSet(new TreeSet<>(remove));
            brokerKeys = Collections.unmodifiableSet(new TreeSet<>(brokerKeys));
        }

        /** For values of the topic's own. */
        public AlterTopicConfig(String topicName, Map<String, String> set, Set<String> remove) {
            this(topicName, set, remove, Set.of());
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.alterTopicConfig(this);
        }
    }

    /**
     * Applies a topic change at most once per request, since an abandoned attempt may still be in flight while the
     * request is retried. The result is that of the change; a duplicate gets the current state.
     *
     * @param requestId unique to the request, and the same in all its attempts
     * @param change {@link DeleteTopic}, {@link AddPartitions}, {@link AlterTopicConfig} or {@link UndeleteTopic}
     */
    record Idempotent(UUID requestId, MetadataCommand change) implements MetadataCommand {
        public Idempotent {
            if (!(change instanceof DeleteTopic
                    || change instanceof AddPartitions
                    || change instanceof AlterTopicConfig
                    || change instanceof UndeleteTopic)) {
                throw new IllegalArgumentException("a request for " + change + " is not remembered");
            }
        }

        @Override
        public Idempotent stampedAt(long millis) {
            return new Idempotent(requestId, change.stampedAt(millis));
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.idempotent(this);
        }
    }

    /**
     * Restores a deleted topic. The result is {@link Result.TopicUndeleted}.
     *
     * @param nameOrId its name, or its id as {@link Topic#idText} writes it, which is never ambiguous
     */
    record UndeleteTopic(String nameOrId) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.undeleteTopic(this);
        }
    }

    /**
     * Removes a deleted topic whose grace period has ended; brokers then delete its replicas. The result is
     * {@link Result.TopicPurged}.
     *
     * @param proposedAtMillis the metadata leader's cluster time, in milliseconds since the epoch
     * @param early whether to ignore the grace period; from feature level 6
     */
    record PurgeTopic(UUID id, long proposedAtMillis, boolean early) implements MetadataCommand {
        public PurgeTopic(UUID id, long proposedAtMillis) {
            this(id, proposedAtMillis, false);
        }

        @Override
        public PurgeTopic stampedAt(long millis) {
            return new PurgeTopic(id, millis, early);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.purgeTopic(this);
        }
    }

    /**
     * Records partition leaders; stale reports and unknown partitions are ignored. The result is
     * {@link Result.LeadersReported}.
     */
    record ReportLeaders(List<LeaderReport> reports) implements MetadataCommand {
        public ReportLeaders {
            reports = List.copyOf(reports);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.reportLeaders(this);
        }
    }

    /**
     * Records that a peer is about to create its initial replicas of these partitions; unknown ones are ignored. The result is
     * {@link Result.ReplicasClaimed}.
     */
    record ClaimReplicas(PeerId peer, List<PartitionId> partitions) implements MetadataCommand {
        public ClaimReplicas {
            partitions = List.copyOf(partitions);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.claimReplicas(this);
        }
    }

    /** Reserves a block of unique producer ids. The result is {@link Result.ProducerIdsAllocated}. */
    record AllocateProducerIds(int count) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.allocateProducerIds(this);
        }
    }

    /**
     * Starts or stops draining a broker, which moves leaderships away and places no new replicas on it. The result is
     * {@link Result.BrokerChanged}.
     */
    record DrainBroker(int brokerId, boolean draining) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.drainBroker(this);
        }
    }

    /**
     * Fences a broker whose heartbeats have stopped, or unfences it. Ignored if the broker has since registered with
     * another directory. The result is {@link Result.BrokerChanged}.
     *
     * @param sinceMillis the start of the fence, in milliseconds since the epoch; 0 to unfence
     */
    record FenceBroker(int brokerId, String directoryId, long sinceMillis) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.fenceBroker(this);
        }
    }

    /**
     * Reports whether a broker's free space is below the reserve; while it is, leaderships and new replicas go
     * elsewhere. Ignored if the broker has since registered with another directory. The result is
     * {@link Result.BrokerChanged}.
     */
    record ReportDisk(int brokerId, String directoryId, boolean full) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.reportDisk(this);
        }
    }

    /**
     * Starts a long-running operation; a duplicate of the command has no effect. The result is
     * {@link Result.OperationChanged}.
     *
     * @param id random, generated by the proposer
     */
    record StartOperation(UUID id, Job job, long proposedAtMillis) implements MetadataCommand {
        @Override
        public StartOperation stampedAt(long millis) {
            return new StartOperation(id, job, millis);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.startOperation(this);
        }
    }

    /**
     * Ends a long-running operation, unless it has already ended. The result is {@link Result.OperationChanged}.
     *
     * @param state any but RUNNING; CANCELLED rolls back the unfinished moves
     * @param message the reason
     */
    record EndOperation(UUID id, Operation.State state, String message, long proposedAtMillis)
            implements MetadataCommand {
        @Override
        public EndOperation stampedAt(long millis) {
            return new EndOperation(id, state, message, millis);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.endOperation(this);
        }
    }

    /**
     * Sets the target replicas of partitions; partitions that no longer exist are ignored. The result is
     * {@link Result.TargetsAssigned}.
     *
     * @param pinned whether an operator chose them; see {@link Topic#pinned}. From feature level 5
     */
    record AssignTargets(List<TargetReplicas> targets, boolean pinned) implements MetadataCommand {
        public AssignTargets {
            targets = List.copyOf(targets);
        }

        /** For the controller's own moves. */
        public AssignTargets(List<TargetReplicas> targets) {
            this(targets, false);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.assignTargets(this);
        }
    }

    /** Raises the cluster's feature level irreversibly. The result is {@link Result.FeatureLevelRaised}. */
    record RaiseFeatureLevel(int level) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.raiseFeatureLevel(this);
        }
    }

    /** Changes consumer groups, which are not part of the image. The result is {@link Result.GroupsChanged}. */
    record ChangeGroups(GroupCommand change) implements MetadataCommand {
        @Override
        public ChangeGroups stampedAt(long millis) {
            return new ChangeGroups(change.stampedAt(millis));
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeGroups(this);
        }
    }

    /**
     * Records the current and the target voters of the metadata, as its leader knows them. The result is
     * {@link Result.MetadataVotersChanged}.
     */
    record ChangeMetadataVoters(MetadataVoters voters) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeMetadataVoters(this);
        }
    }

    /**
     * Changes users, ACLs or quotas, with {@link Feature#ACCESS_CONTROL}. The result is {@link Result.AccessChanged}.
     */
    record ChangeAccess(AccessChange change) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeAccess(this);
        }
    }

    /**
     * Changes some {@link RuntimeSettings} and leaves the others. The result is {@link Result.SettingsAltered}. Release
     * 0.2.0 cannot decode it, so it must not be proposed without {@link Feature#RUNTIME_SETTINGS}.
     *
     * @param remove names; one that is not set is ignored
     */
    record AlterSettings(SettingScope scope, Map<String, String> set, Set<String> remove) implements MetadataCommand {
        public AlterSettings {
            set = Collections.unmodifiableMap(new TreeMap<>(set));
            remove = Collections.unmodifiableSet(new TreeSet<>(remove));
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.alterSettings(this);
        }
    }

    /**
     * Applies the commands of any number of transactional ids in their order. The result is {@link Result.TransactionsChanged}. Like
     * {@link AlterSettings}, it must not be proposed without {@link Feature#TRANSACTIONS}.
     */
    record ChangeTransactions(List<TransactionCommand> changes, long atMillis) implements MetadataCommand {
        public ChangeTransactions {
            changes = List.copyOf(changes);
        }

        @Override
        public ChangeTransactions stampedAt(long millis) {
            return new ChangeTransactions(changes, millis);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeTransactions(this);
        }
    }

    /** Changes the state of the backup. The result is {@link Result.ArchiveChanged}. It must not be proposed without {@link Feature#ARCHIVE}. */
    record ChangeArchive(ArchiveCommand change) implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.changeArchive(this);
        }
    }

    /**
     * Creates a topic whose partitions start with the records of a restore point. The result is {@link Result.TopicCreated}. It must
     * not be proposed without {@link Feature#ARCHIVE}.
     *
     * @param incarnation above any that the source's partitions have had
     * @param leaderEpoch likewise; the new leaders have higher ones
     */
    record RestoreTopic(CreateTopic topic, ArchiveState.TopicRestore source, int incarnation, int leaderEpoch)
            implements MetadataCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.restoreTopic(this);
        }
    }
}
