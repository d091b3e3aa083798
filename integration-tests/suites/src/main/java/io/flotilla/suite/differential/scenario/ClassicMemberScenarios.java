package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.deleteGroups;
import static io.flotilla.suite.differential.request.GroupRequests.offsetDelete;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetchAll;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolSubscription;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import java.io.IOException;
import java.util.List;

/** Classic groups with several members. */
final class ClassicMemberScenarios {
    private static final String TOPIC = "classic-members";

    private ClassicMemberScenarios() {}

    static void run(RecordingClient client) throws IOException {
        Topics.create(client, TOPIC, 4);
        rebalance(client);
        joinAgain(client);
        chooseProtocol(client);
        restartStaticMembers(client);
        limitSessions(client);
    }

    /** Goes through every state of a group, and sends the members' other requests in each. */
    private static void rebalance(RecordingClient client) throws IOException {
        String group = "rebalanced";
        RecordingClient admin = Groups.coordinator(client, group);
        ClassicMember a = new ClassicMember(client, group, "a", TOPIC);
        ClassicMember b = new ClassicMember(client, group, "b", TOPIC);
        a.joinAlone("the first member");
        Groups.describe(admin, "a stable classic group", group);

        b.beginJoin();
        a.awaitRebalance("while members join");
        a.commit("while members join");
        a.sync("while members join", a);
        Groups.describe(admin, "while members join", group);

        a.join("a second member");
        b.finishJoin("a second member");
        b.heartbeat("while the leader assigns");
        b.commit("while the leader assigns");
        Groups.describe(admin, "while the leader assigns", group);

        b.beginSync();
        a.sync("a second member", a, b);
        b.finishSync("a second member");
        b.commit("another member's partition");
        Groups.describe(admin, "two classic members", group);
        admin.call("a classic group with members", deleteGroups(group));
        admin.call("a topic that classic members read", offsetDelete(group, TOPIC, 0));
        for (String state : List.of("Stable", "stable", "Empty")) {
            ListGroupsRequestData filter = new ListGroupsRequestData().setStatesFilter(List.of(state));
            admin.note(
                    ApiMessageType.LIST_GROUPS,
                    "in state " + state,
                    Groups.list(admin, filter, group).groups().size());
        }

        a.leave("the leader leaves");
        b.awaitRebalance("the leader leaves");
        b.joinAlone("the leader leaves");
        b.leave("the last member leaves");
        Groups.describe(admin, "an empty classic group", group);
        admin.call("an empty classic group", offsetFetchAll(group));
        new ClassicMember(client, group, "c", TOPIC).joinAlone("an empty classic group");
    }

    /** A follower causes a rebalance only if its metadata has changed; the leader always does. */
    private static void joinAgain(RecordingClient client) throws IOException {
        ClassicMember a = new ClassicMember(client, "rejoined", "a", TOPIC);
        ClassicMember b = new ClassicMember(client, "rejoined", "b", TOPIC);
        a.joinAlone("before members join again");
        a.admit("before members join again", b);

        b.join("an unchanged follower joins again");
        a.heartbeat("an unchanged follower joins again");
        b.sync("an unchanged follower joins again");

        b.offer(new ConsumerProtocolSubscription().setRackId("rack-1"), "range");
        a.admit("a changed follower joins again", b);

        a.beginJoin();
        b.awaitRebalance("the leader joins again");
        b.join("the leader joins again");
        a.finishJoin("the leader joins again");
        a.sync("the leader leaves a member out", a);
        b.sync("the leader leaves a member out");
    }

    private static void chooseProtocol(RecordingClient client) throws IOException {
        String group = "protocols";
        ClassicMember a = new ClassicMember(client, group, "a", TOPIC);
        a.offer(new ConsumerProtocolSubscription(), "sticky", "range");
        a.joinAlone("two protocols");
        a.admit("one common protocol", new ClassicMember(client, group, "b", TOPIC));

        ClassicMember incompatible = new ClassicMember(client, group, "incompatible", TOPIC);
        incompatible.offer(new ConsumerProtocolSubscription(), "sticky");
        incompatible.join("no common protocol");
        incompatible.offer(new ConsumerProtocolSubscription(), "range");
        incompatible.request().setProtocolType("connect");
        incompatible.join("another protocol type");
        a.heartbeat("after rejected members");
    }

    private static void restartStaticMembers(RecordingClient client) throws IOException {
        String group = "restarted";
        RecordingClient admin = Groups.coordinator(client, group);
        ClassicMember a = staticMember(client, group, "a", "one");
        ClassicMember b = staticMember(client, group, "b", "two");
        a.joinAlone("static members");
        a.admit("static members", b);

        ClassicMember newB = staticMember(client, group, "new b", "two");
        newB.offer(new ConsumerProtocolSubscription().setGenerationId(7), "range");
        newB.join("a static follower restarts");
        newB.sync("a static follower restarts");
        a.heartbeat("a static follower restarts");
        b.heartbeat("a replaced instance");
        b.commit("a replaced instance");
        b.sync("a replaced instance");
        b.leave("a replaced instance");

        ClassicMember newA = staticMember(client, group, "new a", "one");
        newA.join("a static leader restarts");
        newA.sync("a static leader restarts");
        newB.heartbeat("a static leader restarts");
        Groups.describe(admin, "restarted static members", group);

        admin.call(
                "an admin removes static members",
                new LeaveGroupRequestData()
                        .setGroupId(group)
                        .setMembers(List.of(
                                new MemberIdentity().setGroupInstanceId("two"),
                                new MemberIdentity().setGroupInstanceId("unknown"))));
        newA.awaitRebalance("an admin removes static members");
        newB.heartbeat("an admin removes static members");
    }

    private static ClassicMember staticMember(RecordingClient client, String group, String name, String instance)
            throws IOException {
        ClassicMember member = new ClassicMember(client, group, name, TOPIC);
        member.request().setGroupInstanceId(instance);
        return member;
    }

    private static void limitSessions(RecordingClient client) throws IOException {
        for (int millis : new int[] {5999, 6000, 1_800_000, 1_800_001}) {
            ClassicMember member = staticMember(client, "limited-" + millis, "a", "one");
            member.request().setSessionTimeoutMs(millis);
            member.join("a session of " + millis + " ms with explicit limits");
        }
    }
}
