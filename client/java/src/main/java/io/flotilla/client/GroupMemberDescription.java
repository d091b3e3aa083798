package io.flotilla.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A member of a consumer group.
 *
 * @param instanceId the instance id of a static member
 * @param clientId the name that the client gave itself; may be empty
 * @param host the address from which it joined
 * @param memberEpoch the group epoch that it has caught up with
 * @param topics the topics that it subscribes to
 * @param partitions the partitions that it reads
 * @param revoked the revoked partitions that it has not yet released; other members wait for them
 * @param awaited the partitions that it will get once other members release them
 * @param away whether it is a static member that has left and keeps its assignment
 * @param silentFor the time since its last heartbeat; empty if the current coordinator has received none
 */
public record GroupMemberDescription(
        String memberId,
        Optional<String> instanceId,
        String clientId,
        String host,
        int memberEpoch,
        List<String> topics,
        List<TopicPartition> partitions,
        List<TopicPartition> revoked,
        List<TopicPartition> awaited,
        boolean away,
        Optional<Duration> silentFor) {
    public GroupMemberDescription {
        topics = List.copyOf(topics);
        partitions = List.copyOf(partitions);
        revoked = List.copyOf(revoked);
        awaited = List.copyOf(awaited);
    }
}
