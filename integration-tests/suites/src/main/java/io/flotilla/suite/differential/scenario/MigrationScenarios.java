package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.offsetFetchAll;

import io.flotilla.suite.differential.wire.RecordingClient;
import java.io.IOException;

/** Running groups that move between the classic protocol and the consumer protocol, member by member. */
final class MigrationScenarios {
    private static final String TOPIC = "migrated";

    private MigrationScenarios() {}

    static void run(RecordingClient client) throws IOException {
        // The generation of a migrated group is its epoch, and the broker's assignor chooses the partitions.
        client.setArbitrary("partitions", "generation_id", "assignment", "member_assignment");
        Topics.create(client, TOPIC, 2);
        Topics.awaitMetadata(client);
        upgrade(client);
        downgrade(client);
        replaceStaticMember(client);
        refuse(client);
    }

    private static void upgrade(RecordingClient client) throws IOException {
        String group = "upgraded";
        RecordingClient admin = Groups.coordinator(client, group);
        ClassicMember classic = new ClassicMember(client, group, "classic", TOPIC);
        ConsumerMember consumer = new ConsumerMember(client, group, "consumer", TOPIC);
        classic.joinAlone("before an upgrade");

        consumer.join("an upgrade");
        classic.awaitRebalance("an upgrade");
        classic.commit("before it joins an upgraded group");
        classic.join("an upgrade");
        classic.sync("an upgrade");
        consumer.reconcile("an upgrade", 1);
        classic.heartbeat("a mixed group");
        classic.commit("a mixed group");
        consumer.commit("a mixed group", 0, consumer.epoch());
        Groups.describe(admin, "a mixed group", group);

        classic.leave("the last classic member leaves");
        consumer.reconcile("the last classic member leaves", 2);
        Groups.describe(admin, "an upgraded group", group);
        admin.call("an upgraded group", offsetFetchAll(group));
    }

    private static void downgrade(RecordingClient client) throws IOException {
        String group = "downgraded";
        RecordingClient admin = Groups.coordinator(client, group);
        ConsumerMember consumer = new ConsumerMember(client, group, "consumer", TOPIC);
        ClassicMember classic = new ClassicMember(client, group, "classic", TOPIC);
        consumer.join("before a downgrade");
        consumer.reconcile("before a downgrade", 2);

        classic.join("a consumer group");
        classic.sync("a consumer group");
        consumer.reconcile("a classic member joins", 1);
        classic.awaitRebalance("a partition is released");
        classic.join("a partition is released");
        classic.sync("a partition is released");

        consumer.leave("a downgrade", ConsumerMember.LEAVE);
        classic.awaitRebalance("a downgrade");
        classic.commit("before it joins a downgraded group");
        classic.joinAlone("a downgrade");
        classic.commit("a downgraded group");
        Groups.describe(admin, "a downgraded group", group);
    }

    /** A rolling restart of static members upgrades a group, and another one downgrades it. */
    private static void replaceStaticMember(RecordingClient client) throws IOException {
        String group = "rolled";
        RecordingClient admin = Groups.coordinator(client, group);
        ClassicMember classic = new ClassicMember(client, group, "classic", TOPIC);
        classic.request().setGroupInstanceId("one");
        classic.joinAlone("before a static upgrade");

        ConsumerMember consumer = new ConsumerMember(client, group, "consumer", TOPIC);
        consumer.request().setInstanceId("one");
        consumer.join("a static upgrade");
        consumer.reconcile("a static upgrade", 2);
        classic.heartbeat("a static upgrade");
        Groups.describe(admin, "a static upgrade", group);

        consumer.leave("a static downgrade", ConsumerMember.LEAVE_TEMPORARILY);
        ClassicMember successor = new ClassicMember(client, group, "successor", TOPIC);
        successor.request().setGroupInstanceId("one");
        successor.join("a static downgrade");
        successor.sync("a static downgrade");
        successor.heartbeat("a static downgrade");
        Groups.describe(admin, "a static downgrade", group);
    }

    private static void refuse(RecordingClient client) throws IOException {
        ClassicMember worker = new ClassicMember(client, "workers", "worker", TOPIC);
        worker.request().setProtocolType("connect");
        worker.joinAlone("a group of another protocol type");
        new ConsumerMember(client, "workers", "consumer", TOPIC).join("a group of another protocol type");

        new ConsumerMember(client, "consumers", "consumer", TOPIC).join("before another protocol type joins");
        ClassicMember incompatible = new ClassicMember(client, "consumers", "incompatible", TOPIC);
        incompatible.request().setProtocolType("connect");
        incompatible.join("another protocol type in a consumer group");
    }
}
