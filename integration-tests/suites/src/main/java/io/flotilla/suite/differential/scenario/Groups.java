package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.coordinatorOf;
import static io.flotilla.suite.differential.request.GroupRequests.describeConsumerGroups;
import static io.flotilla.suite.differential.request.GroupRequests.describeGroups;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetchAll;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorResponseData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchResponseData;
import java.io.IOException;

/** Finds the coordinator of a group, and records what admin clients see of the group. */
final class Groups {
    private static final int FIND_ONE = 3;
    private static final int FETCH_ONE = 7;
    private static final int LIST_WITH_TYPES = 5;

    private Groups() {}

    /** Opens a connection to the group's coordinator. */
    static RecordingClient coordinator(RecordingClient client, String group) throws IOException {
        return client.connect(coordinatorId(client, group));
    }

    /** Waits until the coordinator is ready. Kafka creates its offsets topic on the first request. */
    static int coordinatorId(RecordingClient client, String group) throws IOException {
        FindCoordinatorResponseData found = new FindCoordinatorResponseData();
        client.await(
                "a coordinator",
                () -> client.callUnrecorded(FIND_ONE, coordinatorOf(FIND_ONE, 0, group), found)
                                .errorCode()
                        == 0);
        RecordingClient coordinator = client.connect(found.nodeId());
        coordinator.await(
                "the coordinator to load its groups",
                () -> coordinator
                                .callUnrecorded(
                                        FETCH_ONE, offsetFetchAll(FETCH_ONE, group), new OffsetFetchResponseData())
                                .errorCode()
                        == 0);
        return found.nodeId();
    }

    /** Records the group's description in both protocols, and its entry in the list of groups. */
    static void describe(RecordingClient coordinator, String label, String group) throws IOException {
        coordinator.call(label, describeGroups(group));
        coordinator.call(label, describeConsumerGroups(group));
        coordinator.record(label, LIST_WITH_TYPES, list(coordinator, new ListGroupsRequestData(), group));
    }

    /** Lists the groups, and leaves out all but one. */
    static ListGroupsResponseData list(RecordingClient coordinator, ListGroupsRequestData request, String group)
            throws IOException {
        ListGroupsResponseData all = coordinator.callUnrecorded(LIST_WITH_TYPES, request, new ListGroupsResponseData());
        return all.setGroups(all.groups().stream()
                .filter(listed -> listed.groupId().equals(group))
                .toList());
    }
}
