package io.flotilla.broker.kafka.group.classic;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a request identifies its member.
 *
 * @param instanceId of a static member
 * @param generation in which it got its assignment
 */
public record MemberIdentifier(String id, Optional<String> instanceId, int generation) {
    /** @param instanceId null for a dynamic member, as Kafka's messages have it */
    public static MemberIdentifier of(String id, @Nullable String instanceId, int generation) {
        return new MemberIdentifier(id, Optional.ofNullable(instanceId), generation);
    }
}
