package org.apache.ratis.server.impl;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * A daemon thread of Ratis's server that runs an election on a shared pool instead of starting. It replaces Ratis's
 * {@code Daemon}. Ratis never interrupts or joins an election's thread; its other tasks get a thread of their own.
 */
public final class PooledDaemon extends Thread {
    private final Runnable task;

    private PooledDaemon(@Nullable ThreadGroup group, Runnable task, String name) {
        super(group, task, name);
        this.task = task;
        setDaemon(true);
    }

    public static Builder newBuilder() {
        return new Builder();
    }

    @Override
    public synchronized void start() {
        if (task instanceof LeaderElection) {
            ElectionThreads.POOL.execute(this::runElection);
        } else {
            super.start();
        }
    }

    private void runElection() {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            getThreadGroup().uncaughtException(this, failure); // which stops the member
        }
    }

    /** Has the methods of Ratis's builder. */
    public static final class Builder {
        private @Nullable String name;
        private @Nullable Runnable task;
        private @Nullable ThreadGroup group;

        public Builder setName(String name) {
            this.name = name;
            return this;
        }

        public Builder setRunnable(Runnable task) {
            this.task = task;
            return this;
        }

        public Builder setThreadGroup(ThreadGroup group) {
            this.group = group;
            return this;
        }

        public PooledDaemon build() {
            return new PooledDaemon(group, requireNonNull(task), requireNonNull(name));
        }
    }
}
