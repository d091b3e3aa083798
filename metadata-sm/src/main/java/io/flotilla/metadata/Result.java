package io.flotilla.metadata;

import io.flotilla.metadata.group.GroupResult;
import io.flotilla.metadata.transaction.TransactionResult;
import java.util.List;

/** The result of an accepted command, with one record per command. */
public sealed interface Result {
    <R> R match(Cases<R> cases);

    /** One method per result; a result left out does not compile. */
    interface Cases<R> {
        R brokerRegistered(BrokerRegistered result);

        R topicCreated(TopicCreated result);

        R topicDeleted(TopicDeleted result);

        R leadersReported(LeadersReported result);

        R producerIdsAllocated(ProducerIdsAllocated result);

        R brokerChanged(BrokerChanged result);

        R operationChanged(OperationChanged result);

        R targetsAssigned(TargetsAssigned result);

        R partitionsAdded(PartitionsAdded result);

        R topicConfigAltered(TopicConfigAltered result);

        R topicUndeleted(TopicUndeleted result);

        R topicPurged(TopicPurged result);

        R featureLevelRaised(FeatureLevelRaised result);

        R groupsChanged(GroupsChanged result);

        R metadataVotersChanged(MetadataVotersChanged result);

        R accessChanged(AccessChanged result);

        R replicasClaimed(ReplicasClaimed result);

        R settingsAltered(SettingsAltered result);

        R transactionsChanged(TransactionsChanged result);

        R archiveChanged(ArchiveChanged result);
    }

    /** The current registration. */
    record BrokerRegistered(BrokerRegistration broker) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.brokerRegistered(this);
        }
    }

    /** The topic with its placement. */
    record TopicCreated(Topic topic) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.topicCreated(this);
        }
    }

    /**
     * The topic before its deletion.
     *
     * @param purgeAtMillis the end of its grace period, in milliseconds since the epoch; 0 if it was purged immediately
     */
    record TopicDeleted(Topic topic, long purgeAtMillis) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.topicDeleted(this);
        }
    }

    /** @param changed how many reports changed an assignment, 0 or more */
    record LeadersReported(int changed) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.leadersReported(this);
        }
    }

    /** The topic with all its partitions. */
    record PartitionsAdded(Topic topic) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.partitionsAdded(this);
        }
    }

    /** The topic with all its settings. */
    record TopicConfigAltered(Topic topic) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.topicConfigAltered(this);
        }
    }

    /** The restored topic. */
    record TopicUndeleted(Topic topic) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.topicUndeleted(this);
        }
    }

    /** @param wasKept false if it had already been purged */
    record TopicPurged(boolean wasKept) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.topicPurged(this);
        }
    }

    /**
     * @param level at which the cluster is now
     */
    record FeatureLevelRaised(int level) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.featureLevelRaised(this);
        }
    }

    /** The ids {@code [first, first + count)} belong to the proposer. */
    record ProducerIdsAllocated(long first, int count) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.producerIdsAllocated(this);
        }
    }

    /** The broker as it is now. */
    record BrokerChanged(BrokerRegistration broker) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.brokerChanged(this);
        }
    }

    /** The operation as it is now. */
    record OperationChanged(Operation operation) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.operationChanged(this);
        }
    }

    /**
     * @param changed how many partitions got another target, 0 or more
     */
    record TargetsAssigned(int changed) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.targetsAssigned(this);
        }
    }

    /** The result of a consumer group command. */
    record GroupsChanged(GroupResult change) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.groupsChanged(this);
        }
    }

    /** @param changed whether the command changed anything */
    record MetadataVotersChanged(boolean changed) implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.metadataVotersChanged(this);
        }
    }

    /** Users, ACLs and quotas are in the requested state, whether or not the command changed them. */
    record AccessChanged() implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.accessChanged(this);
        }
    }

    /** The replicas are claimed, by this command or an earlier one. */
    record ReplicasClaimed() implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.replicasClaimed(this);
        }
    }

    /** The run-time settings have the requested values, whether or not the command changed them. */
    record SettingsAltered() implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.settingsAltered(this);
        }
    }

    /** One result for each transaction command. */
    record TransactionsChanged(List<TransactionResult> results) implements Result {
        public TransactionsChanged {
            results = List.copyOf(results);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.transactionsChanged(this);
        }
    }

    /** The image of the outcome's version has the new state of the backup. */
    record ArchiveChanged() implements Result {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.archiveChanged(this);
        }
    }
}
