package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.createPartitions;
import static io.flotilla.suite.differential.request.GroupRequests.deleteGroups;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;
import static io.flotilla.suite.differential.request.GroupRequests.offsetDelete;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetch;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Groups with several members in the consumer protocol. The assignor chooses the partitions, so only their number counts. */
final class ConsumerMemberScenarios {
    private static final String TOPIC = "consumer-members";
    private static final int LAST_CLASSIC_COMMIT = 8;

    private ConsumerMemberScenarios() {}

    static void run(RecordingClient client) throws IOException {
        client.setArbitrary("partitions");
        Topics.create(client, TOPIC, 4);
        Topics.awaitMetadata(client);
        rebalance(client);
        restartStaticMember(client);
        followTopics(client);
        subscribeByPattern(client);
    }

    private static void rebalance(RecordingClient client) throws IOException {
        String group = "reconciled";
        RecordingClient admin = Groups.coordinator(client, group);
        ConsumerMember a = new ConsumerMember(client, group, "a", TOPIC);
        ConsumerMember b = new ConsumerMember(client, group, "b", TOPIC);
        a.request().setRackId("rack-1");
        a.join("the first member");
        a.reconcile("the first member", 4);
        a.call("nothing has changed", a.heartbeat());
        Groups.describe(admin, "a stable consumer group", group);

        int firstEpoch = a.epoch();
        b.join("a second member");
        a.awaitAssignment("partitions are revoked", 2);
        int kept = a.partitions().get(0);
        int moved = IntStream.range(0, 4)
                .filter(partition -> !a.partitions().contains(partition))
                .findFirst()
                .orElse(0);
        a.commit("a partition that is being revoked", moved, a.epoch());
        b.call("while partitions are revoked", b.heartbeat());
        Groups.describe(admin, "while partitions are revoked", group);
        client.note(ApiMessageType.CONSUMER_GROUP_HEARTBEAT, "a revocation keeps the epoch", a.epoch() == firstEpoch);

        a.call("a revocation is acknowledged", a.acknowledgement());
        client.note(ApiMessageType.CONSUMER_GROUP_HEARTBEAT, "its end raises the epoch", a.epoch() > firstEpoch);
        a.call("the response was lost", a.acknowledgement().setMemberEpoch(firstEpoch));
        b.reconcile("a second member", 2);
        Groups.describe(admin, "two consumer members", group);

        a.commit("a partition that has moved", moved, a.epoch());
        a.commit("a partition that has moved, with the previous epoch", moved, firstEpoch);
        a.commit("a partition that was kept, with the previous epoch", kept, firstEpoch);
        a.commit("a future member epoch", kept, a.epoch() + 9);
        useOffsets(admin, group, a, firstEpoch);

        b.call("a future member epoch", b.heartbeat().setMemberEpoch(b.epoch() + 9));
        b.join("a fenced member joins again");
        b.reconcile("a fenced member joins again", 2);
        b.leave("one of two leaves", ConsumerMember.LEAVE);
        a.reconcile("one of two leaves", 4);
        b.commit("a member that has left", moved, b.epoch());
        a.leave("the last member leaves", ConsumerMember.LEAVE);
        Groups.describe(admin, "an empty consumer group", group);
        admin.call("an empty consumer group", offsetCommit(admin, group, TOPIC, 0, 1));
        admin.call("an empty consumer group", deleteGroups(group));
        Groups.describe(admin, "a deleted consumer group", group);
    }

    private static void useOffsets(RecordingClient admin, String group, ConsumerMember member, int previousEpoch)
            throws IOException {
        admin.call("from outside a consumer group", offsetCommit(admin, group, TOPIC, 0, 1));
        admin.call(
                "a consumer member in a classic version",
                LAST_CLASSIC_COMMIT,
                offsetCommit(admin, LAST_CLASSIC_COMMIT, group, TOPIC, 0, 1, "")
                        .setMemberId("a")
                        .setGenerationIdOrMemberEpoch(member.epoch()));
        OffsetFetchRequestData fetch = offsetFetch(admin, group, TOPIC);
        fetch.groups().get(0).setMemberId("a").setMemberEpoch(member.epoch());
        admin.call("a consumer member", fetch);
        fetch.groups().get(0).setMemberEpoch(previousEpoch);
        admin.call("a consumer member with the previous epoch", fetch);
        fetch.groups().get(0).setMemberId("unknown");
        admin.call("an unknown consumer member", fetch);
        admin.call("a consumer group with members", deleteGroups(group));
        admin.call("a topic that consumer members read", offsetDelete(group, TOPIC, 0));
    }

    private static void restartStaticMember(RecordingClient client) throws IOException {
        String group = "static-consumers";
        RecordingClient admin = Groups.coordinator(client, group);
        ConsumerMember a = new ConsumerMember(client, group, "a", TOPIC);
        ConsumerMember newA = new ConsumerMember(client, group, "new-a", TOPIC);
        a.request().setInstanceId("one").setServerAssignor("range");
        newA.request().setInstanceId("one").setServerAssignor("range");
        a.join("a static member");
        a.reconcile("a static member", 4);
        newA.join("an instance id that is in use");
        a.call("an unknown instance id", a.heartbeat().setInstanceId("unknown"));

        a.leave("a static member leaves temporarily", ConsumerMember.LEAVE_TEMPORARILY);
        Groups.describe(admin, "a static member that is away", group);
        newA.join("a static member returns");
        a.call("a replaced instance", a.heartbeat());
        a.commit("a replaced instance", 0, a.epoch());
        newA.commit("a static member returns", 0, newA.epoch());

        admin.call(
                "an admin removes a static consumer member",
                new LeaveGroupRequestData()
                        .setGroupId(group)
                        .setMembers(List.of(new MemberIdentity().setGroupInstanceId("one"))));
        newA.call("a removed static member", newA.heartbeat());
    }

    private static void followTopics(RecordingClient client) throws IOException {
        String topic = "followed";
        ConsumerMember a = new ConsumerMember(client, "following", "a", topic);
        a.join("a topic that does not exist yet");
        Topics.create(client, topic, 1);
        a.reconcile("the topic is created", 1);
        client.call("a topic that a group reads", createPartitions(topic, 3));
        a.reconcile("the topic grows", 3);
        a.call("another topic is added", a.heartbeat().setSubscribedTopicNames(List.of(topic, TOPIC)));
        a.reconcile("another topic is added", 7);
        Topics.delete(client, topic);
        a.reconcile("the topic is deleted", 4);
        a.call("the subscription is emptied", a.heartbeat().setSubscribedTopicNames(List.of()));
        a.reconcile("the subscription is emptied", 0);

        a.leave("a member without offsets leaves", ConsumerMember.LEAVE);
        Groups.describe(Groups.coordinator(client, "following"), "a group without members or offsets", "following");
    }

    private static void subscribeByPattern(RecordingClient client) throws IOException {
        Topics.create(client, "t-0123abcd-0123-4567-89ab-0123456789ab", 2);
        Topics.awaitMetadata(client);
        List<String> matching = List.of(
                "t-[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}",
                "(?i)^T-\\d+\\pL+-.*$", "(?P<name>t)-[[:xdigit:]-]+", "t-0.{1,200}");
        for (String pattern : matching) {
            ConsumerMember member = patternMember(client, pattern);
            member.join("the pattern " + pattern);
            member.reconcile("the pattern " + pattern, 2);
        }
        for (String pattern : List.of("(?!a).*", "(t)\\1", "t{1001}", "t++", "0123abcd", "")) {
            patternMember(client, pattern).join("the pattern " + pattern);
        }
    }

    private static ConsumerMember patternMember(RecordingClient client, String pattern) throws IOException {
        ConsumerMember member = new ConsumerMember(client, "pattern " + pattern, "a", TOPIC);
        member.request().setSubscribedTopicNames(null).setSubscribedTopicRegex(pattern);
        return member;
    }
}
