package io.flotilla.chaos.fault.process;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * N3: pauses brokers with SIGSTOP. With {@code mode=strobe} they alternately stop for {@code stop.ms} and run for
 * {@code go.ms}, each 10 to 10,000 and 100 by default.
 */
public final class Pause implements SlowRecoveryFault {
    private final FaultContext faultContext;
    private final FaultSpec spec;
    private final long seed;
    private final boolean isStrobe;
    private final long stopMillis;
    private final long goMillis;
    private List<Integer> victims = List.of();
    private @Nullable Strobe strobe;

    public Pause(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.isStrobe = parameters.choice("mode", "once", "strobe").equals("strobe");
        this.stopMillis = parameters.number("stop.ms", 100, 10, 10_000);
        this.goMillis = parameters.number("go.ms", 100, 10, 10_000);
        parameters.requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        victims = faultContext.roles().resolve(spec.target(), seed);
        if (isStrobe) {
            strobe = Strobe.start(faultContext, victims, stopMillis, goMillis);
        } else {
            victims.forEach(faultContext.cluster()::pause);
        }
        return victims;
    }

    @Override
    public String verify() {
        Strobe running = strobe;
        if (running != null) {
            return running.proof();
        }
        for (int id : victims) {
            if (!faultContext.isStopped(id)) {
                throw new FaultException("broker " + id + " is not stopped after SIGSTOP");
            }
        }
        return "state T of " + FaultContext.names(victims);
    }

    @Override
    public void disarm() {
        Strobe running = strobe;
        if (running != null) {
            running.close();
        } else {
            victims.stream().filter(faultContext.cluster()::isRunning).forEach(faultContext.cluster()::resume);
        }
        faultContext.launch(victims); // another fault may have hit them, too
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(victims);
    }
}
