package io.flotilla.raftlog.raft.ratis.follower;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;

/**
 * Collects the responses to the heartbeats of one message and sends them as one batch. After a timeout it sends the
 * responses that are ready, and each later one separately.
 *
 * <p>Threading: thread-safe.
 */
final class HeartbeatReplyBatch {
    private final Consumer<List<AppendEntriesReplyProto>> send;
    private final List<AppendEntriesReplyProto> ready = new ArrayList<>();
    private int open;
    private boolean late;

    /** @param count the number of heartbeats in the message */
    HeartbeatReplyBatch(int count, Consumer<List<AppendEntriesReplyProto>> send) {
        this.open = count;
        this.send = send;
    }

    void add(AppendEntriesReplyProto reply) {
        send(next(reply));
    }

    /** Records that one heartbeat gets no response. */
    void skip() {
        send(last());
    }

    void onTimeout() {
        send(allReady());
    }

    private synchronized List<AppendEntriesReplyProto> next(AppendEntriesReplyProto reply) {
        ready.add(reply);
        return last();
    }

    private synchronized List<AppendEntriesReplyProto> last() {
        open--;
        return open == 0 || late ? takeReady() : List.of();
    }

    private synchronized List<AppendEntriesReplyProto> allReady() {
        late = true;
        return takeReady();
    }

    private List<AppendEntriesReplyProto> takeReady() {
        List<AppendEntriesReplyProto> taken = List.copyOf(ready);
        ready.clear();
        return taken;
    }

    private void send(List<AppendEntriesReplyProto> replies) {
        if (!replies.isEmpty()) {
            send.accept(replies);
        }
    }
}
