package org.apache.ratis.server.impl;

import io.flotilla.raftlog.background.SerialTaskExecutor;
import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;

/**
 * Ratis's properties, extended with the resources that a server's members share. The properties are the only object
 * that Ratis passes to all of its parts.
 */
public final class HostProperties extends RaftProperties {
    private final Executor threads;
    private final SerialTaskExecutor executor;
    private final ScheduledExecutorService timer;
    private final ElectionLimiter elections;
    private final Map<RaftGroupId, StateMachine> starting = new ConcurrentHashMap<>();

    /**
     * @param threads runs the members' tasks, which may block
     * @param timer only schedules work on those threads
     */
    public HostProperties(RaftProperties settings, Executor threads, ScheduledExecutorService timer) {
        super(settings);
        this.threads = threads;
        this.executor = new SerialTaskExecutor(threads);
        this.timer = timer;
        this.elections = new ElectionLimiter(
                RaftServerConfigKeys.Rpc.timeoutMin(settings).toLong(TimeUnit.NANOSECONDS),
                System::nanoTime,
                this::schedule);
    }

    public static HostProperties of(RaftServer server) {
        return (HostProperties) server.getProperties();
    }

    public SerialTaskExecutor turns() {
        return executor;
    }

    /**
     * Returns the state machines of the members that are starting. The caller that starts a member registers it here.
     */
    public Map<RaftGroupId, StateMachine> starting() {
        return starting;
    }

    Executor threads() {
        return threads;
    }

    ElectionLimiter elections() {
        return elections;
    }

    /** Runs a non-blocking task after a delay, unless the host is closed by then. */
    void schedule(Runnable task, long millis) {
        try {
            var unused = timer.schedule(task, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            assert timer.isShutdown();
        }
    }

    /**
     * Registers a serial task of a member. An exception from the task stops the member, which would otherwise continue
     * without it.
     */
    SerialTask seat(RaftServerImpl member, Runnable turn) {
        return executor.register(() -> {
            try {
                turn.run();
            } catch (RuntimeException | Error failure) {
                if (!(member.getStateMachine() instanceof HostedStateMachine machine)) {
                    throw failure;
                }
                machine.taskFailed(failure);
            }
        });
    }
}
