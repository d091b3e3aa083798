package io.flotilla.client.consumer;

import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.ReadRequests;
import java.util.ArrayList;
import java.util.List;

/** A fake broker that only records the requests it receives. */
final class RecordingBroker implements ReadRequests {
    private final List<String> requests = new ArrayList<>();

    /** Returns the requests since the last call, and clears them. */
    List<String> takeRequests() {
        List<String> news = List.copyOf(requests);
        requests.clear();
        return news;
    }

    @Override
    public void grant(long totalBytes) {
        requests.add("grant " + totalBytes);
    }

    @Override
    public void assign(TopicPartition partition, String topicId, long offset, long assignmentId) {
        requests.add("assign " + partition + (topicId.isEmpty() ? "" : " of " + topicId) + " at " + offset + " as "
                + assignmentId);
    }

    @Override
    public void unassign(TopicPartition partition) {
        requests.add("unassign " + partition);
    }

    @Override
    public void cancel() {
        requests.add("cancel");
    }
}
