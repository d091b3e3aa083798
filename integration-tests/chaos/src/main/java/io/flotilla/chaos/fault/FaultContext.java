package io.flotilla.chaos.fault;

import io.flotilla.chaos.fault.journal.Journal;
import io.flotilla.chaos.fault.journal.ProcessIdentity;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The cluster of processes into which faults are injected, and the operations that all faults need.
 *
 * @param cluster   that runs
 * @param roles        of its brokers
 * @param journal   of what has to be undone
 * @param directory of the run
 * @param expectedExits   shared by all faults
 * @param readyTimeout how long to wait for a restarted broker. It may need longer while another fault is armed; the run
 *     checks after the last fault that it serves
 */
public record FaultContext(
        ProcessCluster cluster,
        RoleResolver roles,
        Journal journal,
        Path directory,
        ExpectedExits expectedExits,
        Duration readyTimeout) {
    /** Creates a context in which no exit is expected yet. */
    public FaultContext(
            ProcessCluster cluster, RoleResolver roleResolver, Journal journal, Path directory, Duration readyTimeout) {
        this(cluster, roleResolver, journal, directory, new ExpectedExits(), readyTimeout);
    }

    /** Allows the broker to exit by itself, also after a restart, until {@link #forbidExit}. */
    public void allowExit(int id) {
        expectedExits.add(id);
        cluster.expectExit(id);
    }

    /** Reverses one {@link #allowExit}. The broker's next process must stay up. */
    public void forbidExit(int id) {
        expectedExits.remove(id);
    }

    /** Starts those of the brokers that do not run, all at once, and waits for them for some time. */
    public void start(Collection<Integer> brokers) {
        launch(brokers);
        awaitReady(brokers);
    }

    /** Starts the processes of those of the brokers that do not run, without waiting. */
    public void launch(Collection<Integer> brokers) {
        for (int id : brokers) {
            if (!cluster.isRunning(id)) {
                cluster.launch(id);
                if (expectedExits.has(id)) {
                    cluster.expectExit(id);
                }
            }
        }
    }

    /**
     * Waits for brokers that were launched, for some time.
     *
     * @throws FaultException if one has exited again although that is not allowed
     */
    public void awaitReady(Collection<Integer> brokers) {
        Map<Integer, BooleanSupplier> starting = new LinkedHashMap<>();
        brokers.forEach(id -> starting.put(id, cluster.readiness(id)));
        long deadlineNanos = System.nanoTime() + readyTimeout.toNanos();
        while (!starting.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
            starting.entrySet()
                    .removeIf(entry -> !cluster.isRunning(entry.getKey())
                            || entry.getValue().getAsBoolean());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        for (int id : brokers) {
            if (!cluster.isRunning(id) && !expectedExits.has(id)) {
                throw new FaultException("broker " + id + " did not stay up when it was started again: "
                        + cluster.log(id).tail());
            }
        }
    }

    /** Sends SIGKILL to all the brokers before it waits for any. */
    public void kill(Collection<Integer> brokers) {
        for (int id : brokers) {
            if (cluster.isRunning(id)) {
                cluster.expectExit(id);
                ProcessHandle.of(cluster.pid(id)).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
        brokers.forEach(cluster::kill9);
    }

    /**
     * Sends a signal to a broker.
     *
     * @param name without {@code SIG}
     * @throws FaultException if the process is gone
     */
    public void signal(int id, String name) {
        signal(cluster.pid(id), name);
    }

    /** The same for a process known by its id. */
    public static void signal(long pid, String name) {
        try {
            SystemCommand.run("kill", "-" + name, Long.toString(pid));
        } catch (IOException gone) {
            throw new FaultException("cannot send SIG" + name + " to process " + pid, gone);
        }
    }

    /** @throws FaultException if the brokers are more than a minority of all, and the fault may not go beyond that */
    public void requireMinority(List<Integer> brokers, boolean beyond) {
        int all = cluster.brokerIds().size();
        if (!beyond && 2 * brokers.size() >= all) {
            throw new FaultException(names(brokers) + " of " + all
                    + " are not a minority, so records would be lost permanently; set beyond=true if that is intended");
        }
    }

    /** Whether a broker's process is stopped now. */
    public boolean isStopped(int id) {
        return ProcessIdentity.state(cluster.pid(id))
                .filter(state -> state == 'T')
                .isPresent();
    }

    /**
     * Waits for a condition that proves something.
     *
     * @throws FaultException if it does not hold in time
     */
    public static void await(Duration timeout, String expectation, BooleanSupplier condition, Supplier<String> state) {
        try {
            Awaiting.until(timeout, expectation, condition, state);
        } catch (IllegalStateException unmet) {
            throw new FaultException(String.valueOf(unmet.getMessage()), unmet);
        }
    }

    /** Formats a list of brokers for messages. */
    public static String names(List<Integer> brokers) {
        return (brokers.size() == 1 ? "broker " : "brokers ")
                + String.join(", ", brokers.stream().map(String::valueOf).toList());
    }
}
