package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.kafka.group.ConsumerProtocol;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.group.KafkaMember;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A classic member as a server-assigned group needs it, decoded from its last JoinGroup request.
 *
 * @param owned the partitions that it has reported as owned, for any of its assignors
 */
record ClassicConsumer(MemberInfo info, SortedSet<String> topics, List<PartitionId> owned) {
    /** Returns empty if it has no protocol, or a malformed subscription for the one that it prefers. */
    static Optional<ClassicConsumer> of(MemberInfo info, Map<String, OpaqueBytes> protocols, MetadataImage image) {
        List<Optional<ConsumerProtocol.Subscription>> subscriptions = protocols.values().stream()
                .map(bytes -> ConsumerProtocol.subscription(bytes, image))
                .toList();
        List<PartitionId> owned = subscriptions.stream()
                .flatMap(Optional::stream)
                .flatMap(subscription -> subscription.owned().stream())
                .distinct()
                .toList();
        return subscriptions.stream()
                .limit(1)
                .flatMap(Optional::stream)
                .findFirst()
                .map(preferred -> new ClassicConsumer(
                        info.withKafka(Optional.of(new KafkaMember(
                                preferred.rackId(), List.copyOf(protocols.keySet()), preferred.version()))),
                        preferred.topics(),
                        owned));
    }
}
