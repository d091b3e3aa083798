package io.flotilla.broker.peer;

import io.flotilla.broker.identity.Membership;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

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
    private final Supplier<MetadataImage> image;
    private final Function<GroupId, Optional<ReplicatedGroup>> members;

    /**
     * @param self this broker's id
     * @param members returns this broker's member of a group, if it is open
     */
    public GroupBrokers(
            int self,
            Membership membership,
            VoterContacts contacts,
            Supplier<MetadataImage> image,
            Function<GroupId, Optional<ReplicatedGroup>> members) {
        this.contacts = contacts;
        this.self = self;
        this.membership = membership;
        this.metadataGroup = membership.metadataGroup();
        this.image = image;
        this.members = members;
    }

    /** Returns the image, for brokers' addresses and the cluster id. */
    public MetadataImage image() {
        return image.get();
    }

    /** Returns the group's other brokers, the leader first: from the local member if it is open, else from the metadata. */
    public Collection<Integer> of(GroupId group) {
        Set<Integer> brokers = new LinkedHashSet<>();
        members.apply(group).ifPresent(member -> {
            member.leadership().leader().map(PeerId::nodeId).ifPresent(brokers::add);
            member.peers().stream().map(Peer::id).map(PeerId::nodeId).forEach(brokers::add);
            brokers.remove(self);
        });
        // A member that was removed while its broker was down may know none of the current ones.
        if (brokers.isEmpty() || isMetadata(group)) {
            addAssigned(group, brokers);
            brokers.remove(self);
        }
        return brokers;
    }

    /** Returns whether this broker is to have a replica of the partition that a group replicates. */
    public boolean isAssignedHere(GroupId group) {
        return assignmentOf(group).filter(assigned -> assigned.isOn(self)).isPresent();
    }

    public boolean isMetadata(GroupId group) {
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
