package io.flotilla.client.transport;

import io.flotilla.protocol.v1.AppendBatch;
import io.flotilla.protocol.v1.AppendBatches;
import io.flotilla.protocol.v1.AppendStreamRequest;
import io.flotilla.protocol.v1.LaneBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Combines the batches of an append stream into messages. A batch waits only for the events that the sender thread has
 * already queued, so a busy producer sends few messages and an idle one loses no time.
 *
 * <p>Threading: confined to the producer's sender thread, except for {@link #limit}.
 */
final class OutgoingBatches {
    /** A larger message saves nothing more, and only takes the broker longer to receive. */
    static final int MESSAGE_BYTES_MAX = 512 << 10;

    private final Executor senderThread;
    private final Consumer<AppendStreamRequest> stream;
    private final List<LaneBatch> waiting = new ArrayList<>();
    private int waitingBytes;
    private boolean flushQueued;
    private volatile int batchesMax;

    OutgoingBatches(Executor senderThread, Consumer<AppendStreamRequest> stream) {
        this.senderThread = senderThread;
        this.stream = stream;
    }

    /** Sets the broker's limit of batches in a message. With 0, as at first, each batch is sent alone. */
    void limit(int newBatchesMax) {
        batchesMax = newBatchesMax;
    }

    void add(int lane, AppendBatch batch) {
        if (waitingBytes + batch.getSerializedSize() > MESSAGE_BYTES_MAX) {
            flush();
        }
        waiting.add(LaneBatch.newBuilder().setLane(lane).setBatch(batch).build());
        waitingBytes += batch.getSerializedSize();
        if (waiting.size() >= batchesMax || waitingBytes >= MESSAGE_BYTES_MAX) {
            flush();
        } else if (!flushQueued) {
            flushQueued = true;
            senderThread.execute(() -> {
                flushQueued = false;
                flush();
            });
        }
    }

    /** Sends the waiting batches. Call it before sending any other message, to keep the order. */
    void flush() {
        if (waiting.isEmpty()) {
            return;
        }
        AppendStreamRequest.Builder message = AppendStreamRequest.newBuilder();
        if (waiting.size() == 1) {
            message.setLane(waiting.get(0).getLane()).setBatch(waiting.get(0).getBatch());
        } else {
            message.setBatches(AppendBatches.newBuilder().addAllBatches(waiting));
        }
        waiting.clear();
        waitingBytes = 0;
        stream.accept(message.build());
    }
}
