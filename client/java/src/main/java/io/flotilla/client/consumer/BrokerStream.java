package io.flotilla.client.consumer;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.ReadRequests;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.v1.PartitionPosition;
import io.flotilla.protocol.v1.ReadHeartbeat;
import io.flotilla.protocol.v1.RecordChunk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state of a read stream to one leader: the cursors that it serves, and its flow control credit.
 *
 * <p>Pure except for the requests that it sends; confined to the {@link Fetcher}'s lock. Times are
 * {@link System#nanoTime} values.
 */
final class BrokerStream {
    final BrokerAddress broker;
    private final CreditWindow credit;
    private final Map<TopicPartition, Assignment> assignments = new HashMap<>();
    private final ReadRequests requests;
    private boolean opened;
    private boolean closed;
    private long lastResponseNanos;

    /**
     * A partition that the broker was asked to read.
     *
     * @param topicId the id of its topic
     * @param id distinguishes this assignment's messages from those of an earlier one
     */
    private record Assignment(Cursor cursor, String topicId, long id) {
        void update(long highWatermark, long nowNanos) {
            cursor.bindTopicId(topicId);
            cursor.updateHighWatermark(highWatermark, nowNanos);
        }
    }

    /**
     * @param windowBytes the maximum bytes in flight or buffered, 1 or more
     * @param opener starts opening the stream; its exceptions are propagated
     */
    BrokerStream(BrokerAddress broker, long windowBytes, long nowNanos, Function<BrokerStream, ReadRequests> opener) {
        this.broker = broker;
        this.credit = new CreditWindow(windowBytes);
        this.lastResponseNanos = nowNanos;
        this.requests = opener.apply(this);
    }

    // ---- assignments

    /**
     * Starts reading at the cursor's fetch offset. If the stream is not open yet, the request is sent when it opens.
     *
     * @param topicId the topic's id; empty for whichever topic has the name
     * @param assignmentId an id that is new on this stream
     */
    void attach(Cursor cursor, String topicId, long assignmentId) {
        Assignment assignment = new Assignment(cursor, topicId, assignmentId);
        assignments.put(cursor.partition, assignment);
        cursor.setStream(this);
        if (opened) {
            sendAssign(assignment);
        }
    }

    private void sendAssign(Assignment assignment) {
        Cursor cursor = assignment.cursor();
        requests.assign(cursor.partition, assignment.topicId(), cursor.fetchOffset(), assignment.id());
    }

    void detach(Cursor cursor) {
        forget(cursor);
        if (opened) {
            requests.unassign(cursor.partition);
        }
    }

    private void forget(Cursor cursor) {
        assignments.remove(cursor.partition);
        cursor.setStream(null);
    }

    /** Returns whether it serves no cursor. */
    boolean isIdle() {
        return assignments.isEmpty();
    }

    /** Closes the stream and returns the cursors that it served. */
    List<Cursor> close() {
        closed = true;
        requests.cancel();
        List<Cursor> left =
                assignments.values().stream().map(Assignment::cursor).toList();
        left.forEach(this::forget);
        return left;
    }

    boolean isClosed() {
        return closed;
    }

    // ---- responses

    void opened(long nowNanos) {
        opened = true;
        lastResponseNanos = nowNanos;
        grantIfDue();
        assignments.values().forEach(this::sendAssign);
    }

    /** Returns the chunk to buffer. If no cursor is waiting for it, releases its credit and returns empty. */
    Optional<BufferedChunk> received(RecordChunk chunk, long nowNanos) {
        lastResponseNanos = nowNanos;
        int bytes = chunk.getBatches().size();
        credit.received(bytes);
        Optional<Assignment> reader = find(WirePartition.fromProto(chunk.getPartition()), chunk.getAssignmentId());
        reader.ifPresent(assignment -> assignment.update(chunk.getHighWatermark(), nowNanos));
        if (reader.isEmpty() || chunk.getNextOffset() <= reader.get().cursor().fetchOffset()) {
            releaseCredit(bytes);
            return Optional.empty();
        }
        return Optional.of(
                reader.get().cursor().buffer(chunk.getBatches().asReadOnlyByteBuffer(), chunk.getNextOffset(), this));
    }

    void heartbeat(ReadHeartbeat heartbeat, long nowNanos) {
        lastResponseNanos = nowNanos;
        for (PartitionPosition position : heartbeat.getPositionsList()) {
            Assignment assignment = assignments.get(WirePartition.fromProto(position.getPartition()));
            if (assignment != null) {
                assignment.update(position.getHighWatermark(), nowNanos);
            }
        }
    }

    /** Handles the end of a partition's assignment. Returns its cursor if the assignment was still current. */
    Optional<Cursor> ended(TopicPartition partition, long assignmentId, long nowNanos) {
        lastResponseNanos = nowNanos;
        Optional<Cursor> reader = find(partition, assignmentId).map(Assignment::cursor);
        reader.ifPresent(this::forget);
        return reader;
    }

    private Optional<Assignment> find(TopicPartition partition, long assignmentId) {
        return Optional.ofNullable(assignments.get(partition)).filter(assignment -> assignment.id() == assignmentId);
    }

    /**
     * Returns whether an expected message is overdue. A broker without credit may be waiting for the client, so nothing
     * is expected from it.
     */
    boolean isSilent(long nowNanos, long silenceMaxNanos) {
        boolean expected = !opened || credit.hasCredit();
        return expected && nowNanos - lastResponseNanos > silenceMaxNanos;
    }

    // ---- credit

    private void grantIfDue() {
        if (opened && !closed && credit.grantIsDue()) {
            requests.grant(credit.grant());
        }
    }

    /** Returns the credit for bytes that left the buffer. */
    void releaseCredit(long bytes) {
        credit.returned(bytes);
        grantIfDue();
    }
}
