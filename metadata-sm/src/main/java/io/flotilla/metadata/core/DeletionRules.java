package io.flotilla.metadata.core;

import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand.DeleteTopic;
import io.flotilla.metadata.MetadataCommand.PurgeTopic;
import io.flotilla.metadata.MetadataCommand.UndeleteTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Deletes a topic in two steps. A deleted topic is invisible to clients and its name is free, but its replicas stay,
 * unserved, and it can be undeleted. A purged topic is removed from the metadata, and brokers delete its replicas.
 *
 * <p>Purging a deleted topic never uses its name, which may have passed to another topic: a command that is retried
 * after an unknown outcome must not hit that topic.
 */
final class DeletionRules {
    private DeletionRules() {}

    static Rejected unknownTopic(MetadataImage image, String name) {
        boolean wasDeleted = image.deletedTopics().values().stream()
                .anyMatch(deleted -> deleted.topic().name().equals(name));
        return new Rejected(
                ErrorCode.UNKNOWN_TOPIC,
                "topic '" + name + "' does not exist; "
                        + (wasDeleted
                                ? "it was deleted and can be undeleted, or purged by its id, which the list of deleted"
                                        + " topics shows"
                                : "list the topics to find its name"),
                Map.of("topic", name));
    }

    static Applied delete(MetadataImage before, DeleteTopic command) {
        if (command.graceMillis() < 0 || command.graceMillis() > Limits.DELETE_GRACE_MILLIS_MAX) {
            return Applied.rejected(
                    before,
                    new Rejected(
                            ErrorCode.INVALID_REQUEST,
                            "grace period of " + command.graceMillis() + " ms for topic '" + command.name()
                                    + "' is outside [0, " + Limits.DELETE_GRACE_MILLIS_MAX + "]",
                            Map.of("grace_millis", Long.toString(command.graceMillis()))));
        }
        Optional<Topic> live = before.topic(command.name());
        if (live.isPresent()) {
            return delete(before, live.get(), command);
        }
        Optional<DeletedTopic> deleted =
                command.graceMillis() == 0 ? deletedOfId(before, command.name()) : Optional.empty();
        return deleted.map(topic ->
                        Applied.accepted(before.withPurged(List.of(topic)), new Result.TopicDeleted(topic.topic(), 0)))
                .orElseGet(() -> Applied.rejected(before, unknownTopic(before, command.name())));
    }

    private static Applied delete(MetadataImage before, Topic topic, DeleteTopic command) {
        if (command.graceMillis() == 0) {
            return Applied.accepted(before.withPurged(topic), new Result.TopicDeleted(topic, 0));
        }
        // A clock set to the far future must not overflow into the past.
        long purgeAtMillis = command.proposedAtMillis() > Long.MAX_VALUE - command.graceMillis()
                ? Long.MAX_VALUE
                : command.proposedAtMillis() + command.graceMillis();
        return Applied.accepted(
                before.withDeleted(new DeletedTopic(topic, command.proposedAtMillis(), purgeAtMillis)),
                new Result.TopicDeleted(topic, purgeAtMillis));
    }

    /** A repeated command that names an id returns the restored topic. */
    static Applied undelete(MetadataImage before, UndeleteTopic command) {
        String nameOrId = command.nameOrId();
        Optional<DeletedTopic> byId = deletedOfId(before, nameOrId);
        if (byId.isPresent()) {
            return undelete(before, byId.get());
        }
        Optional<Topic> back = before.topics().values().stream()
                .filter(topic -> topic.idText().equals(nameOrId))
                .findFirst();
        if (back.isPresent()) {
            return Applied.accepted(before, new Result.TopicUndeleted(back.get()));
        }
        List<DeletedTopic> byName = before.deletedTopics().values().stream()
                .filter(deleted -> deleted.topic().name().equals(nameOrId))
                .toList();
        return switch (byName.size()) {
            case 0 ->
                Applied.rejected(
                        before,
                        new Rejected(
                                ErrorCode.UNKNOWN_TOPIC,
                                "no deleted topic has the name or id '" + nameOrId
                                        + "'; it was purged, or never deleted: see the list of deleted topics",
                                Map.of("topic", nameOrId)));
            case 1 -> undelete(before, byName.get(0));
            default ->
                Applied.rejected(
                        before,
                        new Rejected(
                                ErrorCode.INVALID_REQUEST,
                                byName.size() + " deleted topics had the name '" + nameOrId
                                        + "'; name the one to restore by its id,"
                                        + " which the list of deleted topics shows",
                                Map.of("topic", nameOrId, "topic_ids", idsOf(byName))));
        };
    }

    private static String idsOf(List<DeletedTopic> topics) {
        return topics.stream().map(deleted -> deleted.topic().idText()).collect(Collectors.joining(","));
    }

    private static Applied undelete(MetadataImage before, DeletedTopic deleted) {
        Topic topic = deleted.topic();
        if (before.topic(topic.name()).isPresent()) {
            return Applied.rejected(
                    before,
                    new Rejected(
                            ErrorCode.TOPIC_ALREADY_EXISTS,
                            "deleted topic " + topic.idText() + " cannot be restored: another topic has its name '"
                                    + topic.name() + "' now; delete that one first",
                            Map.of("topic", topic.name(), "topic_id", topic.idText())));
        }
        return Applied.accepted(before.withUndeleted(deleted), new Result.TopicUndeleted(topic));
    }

    /**
     * Unless it is an early purge, the grace period must have ended by the proposer's clock: the command may arrive late, after the topic
     * was undeleted and deleted again.
     */
    static Applied purge(MetadataImage before, PurgeTopic command) {
        DeletedTopic deleted = before.deletedTopics().get(command.id());
        if (deleted == null) {
            return Applied.accepted(before, new Result.TopicPurged(false));
        }
        boolean early = command.early() && before.supports(Feature.EARLY_PURGE);
        if (!early && command.proposedAtMillis() < deleted.purgeAtMillis()) {
            return Applied.rejected(
                    before,
                    new Rejected(
                            ErrorCode.INVALID_REQUEST,
                            "deleted topic '" + deleted.topic().name() + "' is kept for "
                                    + (deleted.purgeAtMillis() - command.proposedAtMillis())
                                    + " ms more; delete it without a grace period to purge it earlier",
                            Map.of("topic_id", deleted.topic().idText())));
        }
        return Applied.accepted(before.withPurged(List.of(deleted)), new Result.TopicPurged(true));
    }

    private static Optional<DeletedTopic> deletedOfId(MetadataImage image, String id) {
        return image.deletedTopics().values().stream()
                .filter(deleted -> deleted.topic().idText().equals(id))
                .findFirst();
    }
}
