package io.flotilla.metadata.core;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.AddPartitions;
import io.flotilla.metadata.MetadataCommand.AlterTopicConfig;
import io.flotilla.metadata.MetadataCommand.DeleteTopic;
import io.flotilla.metadata.MetadataCommand.Idempotent;
import io.flotilla.metadata.MetadataCommand.UndeleteTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Accepted;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.group.Groups;
import java.util.function.Function;

/**
 * Applies a request at most once, however often it arrives. Only accepted requests are recorded: a rejected one had no
 * effect and may be sent again.
 */
final class IdempotenceRules {
    private IdempotenceRules() {}

    static Applied apply(MetadataImage before, Groups groups, Idempotent command) {
        if (before.usedIds().contains(command.requestId())) {
            return duplicate(before, command.change());
        }
        Applied applied = Transition.apply(before, groups, command.change());
        if (!(applied.outcome() instanceof Accepted accepted)) {
            return applied;
        }
        MetadataImage after = applied.image().withUsedId(command.requestId(), before);
        return new Applied(after, applied.changedGroups(), new Accepted(after.version(), accepted.result()));
    }

    /** A duplicate deletion finds nothing, even if another topic now has the name. */
    private static Applied duplicate(MetadataImage image, MetadataCommand change) {
        if (change instanceof AlterTopicConfig alter) {
            return present(image, alter.topicName(), Result.TopicConfigAltered::new);
        }
        if (change instanceof AddPartitions add) {
            return present(image, add.topicName(), Result.PartitionsAdded::new);
        }
        if (change instanceof UndeleteTopic undelete) {
            return present(image, nameOf(image, undelete.nameOrId()), Result.TopicUndeleted::new);
        }
        if (change instanceof DeleteTopic delete) {
            return Applied.rejected(image, DeletionRules.unknownTopic(image, delete.name()));
        }
        throw new IllegalArgumentException("a request for " + change + " is not remembered");
    }

    /** Only an undeletion may name its topic by id; the other changes are authorized by the name that they give. */
    private static String nameOf(MetadataImage image, String nameOrId) {
        return image.topic(nameOrId)
                .or(() -> image.topics().values().stream()
                        .filter(other -> other.idText().equals(nameOrId))
                        .findFirst())
                .map(Topic::name)
                .orElse(nameOrId);
    }

    private static Applied present(MetadataImage image, String name, Function<Topic, Result> result) {
        return image.topic(name)
                .map(there -> Applied.accepted(image, result.apply(there)))
                .orElseGet(() -> Applied.rejected(image, DeletionRules.unknownTopic(image, name)));
    }
}
