package io.flotilla.broker.kafka.group.classic;

import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The JoinGroup and SyncGroup responses of one group, which its owner sends after releasing the lock. Not thread-safe. */
final class ResponseQueue {
    private List<Runnable> responses = new ArrayList<>();

    <T> void add(Consumer<T> reply, T response) {
        responses.add(() -> reply.accept(response));
    }

    /** Completes the member's pending JoinGroup request, if it has one, and restarts its session timeout. */
    void completeJoin(ClassicMember member, JoinResult response, long nowMillis) {
        Consumer<JoinResult> reply = member.awaitingJoin;
        if (reply != null) {
            member.awaitingJoin = null;
            member.lastHeartbeatMillis = nowMillis;
            add(reply, response);
        }
    }

    /** Like {@link #completeJoin}, for SyncGroup. */
    void completeSync(ClassicMember member, SyncResult response, long nowMillis) {
        Consumer<SyncResult> reply = member.awaitingSync;
        if (reply != null) {
            member.awaitingSync = null;
            member.lastHeartbeatMillis = nowMillis;
            add(reply, response);
        }
    }

    void failPending(ClassicMember member, Errors why) {
        completeJoin(member, JoinResult.refused(why, member.id), member.lastHeartbeatMillis);
        completeSync(member, SyncResult.refused(why), member.lastHeartbeatMillis);
    }

    /** Returns the responses to send, in order. */
    List<Runnable> take() {
        List<Runnable> taken = responses;
        responses = new ArrayList<>();
        return taken;
    }
}
