package io.flotilla.client.group;

import com.google.protobuf.Duration;
import io.flotilla.client.GroupSettings;
import io.flotilla.client.Position;
import io.flotilla.protocol.v1.GroupAssignor;
import io.flotilla.protocol.v1.GroupStart;
import io.flotilla.protocol.v1.GroupSubscription;
import io.flotilla.protocol.v1.JoinGroupOpen;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;

/** Converts a member's settings to the wire format. */
final class WireMember {
    private WireMember() {}

    static GroupSubscription subscription(Collection<String> topics, Optional<String> topicPattern) {
        return GroupSubscription.newBuilder()
                .addAllTopics(new TreeSet<>(topics))
                .setTopicPattern(topicPattern.orElse(""))
                .build();
    }

    /** Builds a stream's first message, which joins the group or resumes a membership. */
    static JoinGroupOpen opening(GroupSettings settings, GroupSubscription subscription, MemberSession memberSession) {
        return JoinGroupOpen.newBuilder()
                .setGroup(settings.group())
                .setMemberId(memberSession.memberId())
                .setPreviousMemberId(memberSession.previousMemberId())
                .setMemberEpoch(memberSession.memberEpoch())
                .setAssignmentVersion(memberSession.acknowledged())
                .setInstanceId(settings.instanceId().orElse(""))
                .setClientId(settings.clientId())
                .setSubscription(subscription)
                .setAssignor(
                        switch (settings.assignor()) {
                            case UNIFORM -> GroupAssignor.GROUP_ASSIGNOR_UNIFORM;
                            case RANGE -> GroupAssignor.GROUP_ASSIGNOR_RANGE;
                        })
                .setStart(start(settings.start()))
                .setSessionTimeout(duration(settings.sessionTimeout()))
                .setRevocationTimeout(duration(settings.revocationTimeout()))
                .build();
    }

    private static GroupStart start(Position start) {
        if (start instanceof Position.Beginning) {
            return GroupStart.GROUP_START_BEGINNING;
        }
        return start instanceof Position.End ? GroupStart.GROUP_START_END : GroupStart.GROUP_START_OTHER;
    }

    private static Duration duration(java.time.Duration duration) {
        return Duration.newBuilder()
                .setSeconds(duration.getSeconds())
                .setNanos(duration.getNano())
                .build();
    }
}
