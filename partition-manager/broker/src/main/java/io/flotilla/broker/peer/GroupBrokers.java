package io.flotilla.broker.peer;

import io.flotilla.broker.identity.Membership;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other brokers of a Raft group, from what this broker knows.
 *
 * <p>Threading: safe for all threads.
 */
public final class GroupBrokers {
    private final int self;
    private final Membership membership;
    private final VoterContacts contacts;
    private final GroupId metadataGroup;
    private volatile Supplier<MetadataImage> image;
    private volatile @Nullable RaftHost groups;

    /** @param self this broker's id */
    public GroupBrokers(int self, Membership membership, VoterContacts contacts) {
        this.contacts = contacts;
        this.self = self;
        this.membership = membership;
        this.metadataGroup = MetadataReplica.groupIdOf(membership.clusterId());
        MetadataImage nothingYet = MetadataImage.empty(membership.clusterId());
        this.image = () -> nothingYet;
    }

    /** Starts using the local Raft members for leaders and peers. */
    public void attach(RaftHost host) {
        groups = host;
    }

    /** Starts using the metadata for replicas and addresses. */
    public void attach(Supplier<MetadataImage> newest) {
        image = newest;
    }

    /** Returns the image, for brokers' addresses and the cluster id. */
    public MetadataImage image() {
        return image.get();
    }

    /** Returns the group's other brokers, the leader first: from the local member if it is open, else from the metadata. */
    Collection<Integer> of(GroupId group) {
        Set<Integer> brokers = new LinkedHashSet<>();
        RaftHost host = groups;
        if (host != null && host.group(group).isPresent()) {
            ReplicatedGroup member = host.group(group).get();
            member.leadership().leader().map(PeerId::nodeId).ifPresent(brokers::add);
            member.peers().stream().map(Peer::id).map(PeerId::nodeId).forEach(brokers::add);
            brokers.remove(self);
        }
        // A member that was removed while its broker was down may know none of the current ones.
        if (brokers.isEmpty() || isMetadata(group)) {
            addAssigned(group, brokers);
            brokers.remove(self);
        }
        return brokers;
    }

    /** Returns whether this broker is to have a replica of the partition that a group replicates. */
    boolean isAssignedHere(GroupId group) {
        return assignmentOf(group).filter(assigned -> assigned.isOn(self)).isPresent();
    }

    boolean isMetadata(GroupId group) {
        return group.equals(metadataGroup);
    }

    private void addAssigned(GroupId group, Set<Integer> brokers) {
        if (isMetadata(group)) {
            brokers.addAll(contacts.brokerIds());
            membership.voters().forEach(voter -> brokers.add(voter.id().nodeId()));
            return;
        }
        assignmentOf(group).ifPresent(assigned -> {
            assigned.leader().ifPresent(brokers::add);
            assigned.holders().stream().map(PeerId::nodeId).forEach(brokers::add);
        });
    }

    /** Returns the assignment of the partition that this group replicates; empty for other groups. */
    public Optional<PartitionAssignment> assignmentOf(GroupId group) {
        for (Topic topic : image.get().keptTopics().toList()) {
            for (PartitionAssignment assigned : topic.partitions()) {
                if (topic.groupId(assigned).equals(group)) {
                    return Optional.of(assigned);
                }
            }
        }
        return Optional.empty();
    }
}
