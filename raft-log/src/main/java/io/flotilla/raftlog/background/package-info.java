/**
 * Threads for background work. {@link io.flotilla.raftlog.background.BackgroundTask} keeps a recurring task alive
 * whatever a run throws, and {@link io.flotilla.raftlog.background.LogThrottle} limits how often its failures are
 * logged. {@link io.flotilla.raftlog.background.SerialTaskExecutor} runs many tasks, each serially, on a few shared
 * threads such as those of a {@link io.flotilla.raftlog.background.WorkerPool}.
 * {@link io.flotilla.raftlog.background.DaemonThreads} creates named daemon threads.
 */
@NullMarked
package io.flotilla.raftlog.background;

import org.jspecify.annotations.NullMarked;
