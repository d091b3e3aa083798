package org.apache.ratis.server.impl;

import io.flotilla.raftlog.background.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The process's threads for elections and their RequestVote calls: one for each in progress, which the {@link ElectionLimiter} bounds. */
final class ElectionThreads {
    /** Short, because nothing closes the pool and an embedded cluster must leave no threads behind. */
    private static final long IDLE_SECONDS = 1;

    static final Executor POOL = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.named("raft-elections"));

    private ElectionThreads() {}
}
