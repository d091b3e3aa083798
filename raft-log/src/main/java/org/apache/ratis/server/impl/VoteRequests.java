package org.apache.ratis.server.impl;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Sends a candidate's RequestVote calls of one round, and collects their responses. It replaces Ratis's
 * {@code LeaderElection.Executor}, which starts new threads for each round.
 *
 * <p>Threading: confined to the candidate's thread.
 */
final class VoteRequests {
    private final CompletionService<RequestVoteReplyProto> responses =
            new ExecutorCompletionService<>(ElectionThreads.POOL);
    private final List<Future<?>> calls;

    /** Ratis calls this with the election and the number of other voters. */
    VoteRequests(Object election, int voters) {
        this.calls = new ArrayList<>(voters);
    }

    void submit(Callable<RequestVoteReplyProto> call) {
        calls.add(responses.submit(call));
    }

    /** Returns the next call that has ended, or null after the timeout. */
    @Nullable
    Future<RequestVoteReplyProto> poll(TimeDuration timeout) throws InterruptedException {
        return responses.poll(timeout.getDuration(), timeout.getUnit());
    }

    /** Interrupts the calls that have no response yet. */
    void shutdown() {
        calls.forEach(call -> call.cancel(true));
    }
}
