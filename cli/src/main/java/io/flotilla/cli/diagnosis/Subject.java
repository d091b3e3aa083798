package io.flotilla.cli.diagnosis;

import io.flotilla.client.TopicPartition;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What a finding concerns. All parts are empty for the cluster as a whole.
 *
 * @param partition the first one, if several are affected
 * @param offset of a record in that partition
 */
public record Subject(
        OptionalInt brokerId,
        Optional<TopicPartition> partition,
        OptionalLong offset,
        Optional<String> group,
        Optional<String> transactionalId) {
    static final Subject CLUSTER = new Subject(
            OptionalInt.empty(), Optional.empty(), OptionalLong.empty(), Optional.empty(), Optional.empty());

    static Subject broker(int id) {
        return new Subject(
                OptionalInt.of(id), Optional.empty(), OptionalLong.empty(), Optional.empty(), Optional.empty());
    }

    static Subject group(String name) {
        return new Subject(
                OptionalInt.empty(), Optional.empty(), OptionalLong.empty(), Optional.of(name), Optional.empty());
    }

    static Subject transaction(String id) {
        return new Subject(
                OptionalInt.empty(), Optional.empty(), OptionalLong.empty(), Optional.empty(), Optional.of(id));
    }

    Subject in(TopicPartition affected) {
        return new Subject(brokerId, Optional.of(affected), offset, group, transactionalId);
    }

    Subject at(long recordOffset) {
        return new Subject(brokerId, partition, OptionalLong.of(recordOffset), group, transactionalId);
    }
}
