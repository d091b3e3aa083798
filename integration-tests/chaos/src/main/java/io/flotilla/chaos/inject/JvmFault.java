package io.flotilla.chaos.inject;

import io.flotilla.chaos.fault.BrokerPool;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Breaks a part of a broker's JVM for good. N30 blocks one thread of the {@link BrokerPool} {@code pool}, with the task
 * that it has taken. N31 fills the heap except for {@code leave.mib}, 1 to 1,024. N32 closes the {@code listener} GRPC,
 * KAFKA, INTERNAL or HTTP, and its connections. The broker may exit meanwhile, and is restarted only at the end.
 */
public final class JvmFault implements SlowRecoveryFault {
    /** The counter with which a broker confirms its command. */
    public static final String HIT = "jvm-fault";

    static final String SCRIPT = "jvm-faults.btm";
    static final Set<FaultId> KINDS = Set.of(FaultId.STUCK_THREAD, FaultId.FULL_HEAP, FaultId.DEAD_LISTENER);

    private static final Duration HIT_TIMEOUT = Duration.ofSeconds(30);

    private final FaultContext faultContext;
    private final RuleHits ruleHits;
    private final FaultSpec spec;
    private final long seed;
    private final String argument;
    private final Map<Integer, Long> pids = new LinkedHashMap<>();

    JvmFault(FaultContext faultContext, RuleHits ruleHits, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.ruleHits = ruleHits;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.argument = switch (spec.id()) {
            case STUCK_THREAD -> parameters.choice("pool", BrokerPool.names());
            case FULL_HEAP -> Long.toString(parameters.number("leave.mib", 8, 1, 1 << 10) << 20);
            default -> parameters.choice("listener", "GRPC", "KAFKA", "INTERNAL", "HTTP");
        };
        parameters.requireAllKnown();
    }

    /** Returns the file from which a process reads its command: the fault's name, a space, and its argument. */
    public static Path commandFile(Path hits, long pid) {
        return hits.resolveSibling("jvm-fault-" + pid);
    }

    @Override
    public List<Integer> arm() {
        List<Integer> victims = faultContext.roles().resolve(spec.target(), seed);
        for (int id : victims) {
            long pid = faultContext.cluster().pid(id);
            faultContext.cluster().expectExit(id);
            pids.put(id, pid);
            Path file = commandFile(ruleHits.directory(), pid);
            try {
                String command = spec.id() + " " + (spec.id() == FaultId.DEAD_LISTENER ? port(id) : argument);
                Files.move(Files.writeString(Path.of(file + ".new"), command), file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException failure) {
                throw new FaultException("cannot write " + file, failure);
            }
        }
        return victims;
    }

    private String port(int id) throws IOException {
        Matcher listener = Pattern.compile("(?m)^listeners=.*" + argument + "://[^,\\n]*:(\\d+)")
                .matcher(Files.readString(faultContext.cluster().configFile(id)));
        if (!listener.find()) {
            throw new FaultException("broker " + id + " has no listener " + argument);
        }
        return listener.group(1);
    }

    @Override
    public String verify() {
        String brokers = FaultContext.names(List.copyOf(pids.keySet()));
        FaultContext.await(
                HIT_TIMEOUT,
                brokers + " to confirm " + spec.id() + " " + argument,
                () -> pids.values().stream().allMatch(this::hasConfirmed),
                () -> "there is no confirmation");
        return "confirmed by the agent in " + brokers;
    }

    private boolean hasConfirmed(long pid) {
        try {
            return ruleHits.of(HIT, pid) > 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void disarm() {
        for (Map.Entry<Integer, Long> victim : pids.entrySet()) {
            Path file = commandFile(ruleHits.directory(), victim.getValue());
            try {
                if (Files.deleteIfExists(file)) {
                    faultContext.kill(List.of(victim.getKey()));
                }
            } catch (IOException failure) {
                throw new FaultException("cannot delete " + file, failure);
            }
        }
        faultContext.launch(pids.keySet());
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(pids.keySet());
    }
}
