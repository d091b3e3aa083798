package io.flotilla.metadata.core;

import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Validates a new topic. Names follow Kafka's rules, but two names that differ only in '.' and '_' may coexist: Kafka
 * warns about them because they collide in its metric names, which they do not in ours.
 */
final class TopicRules {
    private final MetadataImage image;
    private final CreateTopic command;

    private TopicRules(MetadataImage image, CreateTopic command) {
        this.image = image;
        this.command = command;
    }

    /** Returns the first violation, or empty if the topic may be created. */
    static Optional<Rejected> validate(MetadataImage image, CreateTopic command) {
        TopicRules rules = new TopicRules(image, command);
        return Stream.<Supplier<Optional<Rejected>>>of(
                        rules::name, rules::existence, rules::partitionCount, rules::replicationFactor, rules::config)
                .map(Supplier::get)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Rejected> name() {
        String name = command.name();
        if (Topic.isName(name)) {
            return Optional.empty();
        }
        return refused(
                ErrorCode.INVALID_TOPIC_NAME,
                "topic name '" + name + "' is not allowed; use 1 to " + Limits.TOPIC_NAME_LENGTH_MAX
                        + " letters, digits, '.', '_' or '-', and neither \".\" nor \"..\"",
                Map.of("topic", name));
    }

    private Optional<Rejected> existence() {
        if (image.topic(command.name()).isPresent()) {
            return refused(
                    ErrorCode.TOPIC_ALREADY_EXISTS,
                    "topic '" + command.name() + "' already exists; choose another name or delete it first",
                    Map.of("topic", command.name()));
        }
        if (image.usedIds().contains(command.id())) {
            return refused(
                    ErrorCode.CONFLICT,
                    "topic '" + command.name() + "' was created by the same request before and has already been purged;"
                            + " create it with another request",
                    Map.of("topic", command.name(), "topic_id", command.id().toString()));
        }
        return image.keptTopic(command.id())
                .flatMap(other -> refused(
                        ErrorCode.INVALID_REQUEST,
                        "topic id " + command.id() + " belongs to another topic; propose with a random id",
                        Map.of("topic_id", command.id().toString())));
    }

    private Optional<Rejected> partitionCount() {
        int count = command.partitionCount();
        if (count < 1 || count > Limits.TOPIC_PARTITIONS_MAX) {
            return refused(
                    ErrorCode.INVALID_PARTITION_COUNT,
                    "partition count " + count + " of topic '" + command.name() + "' is outside [1, "
                            + Limits.TOPIC_PARTITIONS_MAX + "]",
                    Map.of("partition_count", Integer.toString(count)));
        }
        return PartitionCountRules.validateClusterLimit(image, count);
    }

    private Optional<Rejected> replicationFactor() {
        int factor = command.replicationFactor();
        if (!command.assignments().isEmpty()) {
            return AssignmentRules.validate(image, command.assignments(), 0, command.partitionCount(), factor);
        }
        int brokers = Math.toIntExact(
                image.brokers().values().stream().filter(ReplicaPlacer::mayHold).count());
        if (factor >= 1 && factor <= Math.min(brokers, Limits.REPLICATION_FACTOR_MAX)) {
            return Optional.empty();
        }
        if (factor > Limits.REPLICATION_FACTOR_MAX) {
            return refused(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "replication factor " + factor + " of topic '" + command.name() + "' is more than "
                            + Limits.REPLICATION_FACTOR_MAX + "; three replicas survive one failure, five survive two",
                    Map.of(
                            "replication_factor", Integer.toString(factor),
                            "available_brokers", Integer.toString(brokers)));
        }
        String remedy = image.brokers().isEmpty()
                ? "start brokers first"
                : (brokers == 0 ? "" : "ask for 1 to " + brokers + " or ")
                        + ReplicaPlacer.remedyForTooFewBrokers(image);
        return refused(
                ErrorCode.INVALID_REPLICATION_FACTOR,
                "replication factor " + factor + " of topic '" + command.name() + "' does not fit the " + brokers
                        + " brokers that can take replicas; " + remedy,
                Map.of(
                        "replication_factor", Integer.toString(factor),
                        "available_brokers", Integer.toString(brokers)));
    }

    private Optional<Rejected> config() {
        return ConfigRules.validate(
                command.config(), command.config(), command.replicationFactor(), image.featureLevel());
    }

    private static Optional<Rejected> refused(ErrorCode code, String message, Map<String, String> details) {
        return Optional.of(new Rejected(code, message, details));
    }
}
