package io.flotilla.chaos.fault.process;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.chaos.fault.journal.ProcessIdentity;
import io.flotilla.cluster.Awaiting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** N2: shuts brokers down gracefully with SIGTERM, and restarts them when the fault ends. */
public final class Terminate implements SlowRecoveryFault {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(20);
    /** The exit codes of a JVM whose shutdown hooks succeed. */
    private static final List<Integer> EXIT_CODES = List.of(0, 128 + 15);

    private final FaultContext faultContext;
    private final FaultSpec spec;
    private final long seed;
    private final Map<Integer, ProcessIdentity> asked = new TreeMap<>();
    private long armedNanos;

    public Terminate(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.spec = spec;
        this.seed = seed;
        Parameters.of(spec).requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        List<Integer> victims = faultContext.roles().resolve(spec.target(), seed);
        armedNanos = System.nanoTime();
        for (int id : victims) {
            ProcessIdentity.of(faultContext.cluster().pid(id)).ifPresent(process -> asked.put(id, process));
            faultContext.cluster().expectExit(id);
            ProcessHandle.of(faultContext.cluster().pid(id)).ifPresent(ProcessHandle::destroy);
        }
        return victims;
    }

    @Override
    public String verify() {
        List<Integer> victims = List.copyOf(asked.keySet());
        FaultContext.await(
                END_TIMEOUT,
                FaultContext.names(victims) + " to end after SIGTERM",
                () -> victims.stream().noneMatch(faultContext.cluster()::isRunning),
                () -> FaultContext.names(victims.stream()
                                .filter(faultContext.cluster()::isRunning)
                                .toList()) + " run");
        long millis = Duration.ofNanos(System.nanoTime() - armedNanos).toMillis();
        SortedMap<Integer, Integer> codes = new TreeMap<>();
        victims.forEach(id -> codes.put(id, faultContext.cluster().awaitExit(id)));
        codes.forEach((id, code) -> {
            if (!EXIT_CODES.contains(code)) {
                throw new FaultException(
                        "broker " + id + " ended with code " + code + " when asked to terminate; expected " + EXIT_CODES
                                + "\n" + faultContext.cluster().log(id).tail());
            }
        });
        return "exit codes by broker " + codes + " within " + millis + " ms";
    }

    @Override
    public void disarm() {
        List<Integer> hanging = asked.entrySet().stream()
                .filter(victim -> !endsInTime(victim.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        faultContext.kill(hanging);
        faultContext.launch(asked.keySet());
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(asked.keySet());
    }

    private static boolean endsInTime(ProcessIdentity process) {
        try {
            Awaiting.until(
                    END_TIMEOUT, "process " + process.pid() + " to end", () -> !process.isAlive(), () -> "it runs");
            return true;
        } catch (IllegalStateException hangs) {
            return false;
        }
    }
}
