package io.flotilla.chaos.fault.process;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.chaos.fault.journal.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * N22: stops each targeted broker in turn with SIGTERM, restarts it after {@code gap.ms}, 0 to 30,000, and waits until
 * it is ready. All this happens during arming.
 */
public final class RollingRestart implements SlowRecoveryFault {
    private static final long GAP_MILLIS_MAX = 30_000;

    private final FaultContext faultContext;
    private final FaultSpec spec;
    private final long seed;
    private final long gapNanos;
    private final List<String> restarts = new ArrayList<>();
    private List<Integer> brokers = List.of();

    public RollingRestart(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.gapNanos = Duration.ofMillis(parameters.number("gap.ms", 0, 0, GAP_MILLIS_MAX))
                .toNanos();
        parameters.requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        brokers = faultContext.roles().resolve(spec.target(), seed);
        for (int id : brokers) {
            ProcessIdentity earlier = ProcessIdentity.of(faultContext.cluster().pid(id))
                    .orElseThrow(() -> new FaultException("broker " + id + " does not run; heal the cluster first"));
            try {
                faultContext.cluster().stop(id);
            } catch (IllegalStateException unclean) {
                throw new FaultException(String.valueOf(unclean.getMessage()), unclean);
            }
            LockSupport.parkNanos(gapNanos);
            faultContext.start(List.of(id));
            restarts.add("broker " + id + " " + earlier.pid() + " -> "
                    + faultContext.cluster().pid(id));
        }
        return brokers;
    }

    @Override
    public String verify() {
        if (restarts.size() < brokers.size() || brokers.isEmpty()) {
            throw new FaultException("only " + restarts + " of " + FaultContext.names(brokers) + " were restarted");
        }
        return "ended with code 0 or 143, new processes: " + String.join(", ", restarts);
    }

    @Override
    public void disarm() {
        faultContext.launch(brokers);
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(brokers);
    }
}
