package io.flotilla.chaos.inject;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The failpoints of one cluster's brokers. They are installed at startup and do nothing until they get a command. An
 * idle failpoint costs a few microseconds per hit.
 *
 * @param directory of the run; its path must not have a space
 */
public record Failpoints(Path directory) {
    static final String SCRIPT = "failpoints.btm";

    /** Returns the JVM flags for brokers with failpoints, and optionally with an injected bug. */
    public List<String> jvmFlags(Optional<InjectedBug> bug) {
        List<String> scripts = new ArrayList<>(List.of(SCRIPT));
        bug.map(InjectedBug::script).ifPresent(scripts::add);
        return BytemanAgent.flags(directory, scripts);
    }

    /** How often failpoints have failed. */
    public RuleHits hits() {
        return new RuleHits(BytemanAgent.hits(directory));
    }

    /** Adds the kind {@link FaultId#FAILPOINT} to those that are possible; the brokers need {@link #jvmFlags}. */
    public void register(FaultRegistry registry, FaultContext faultContext) {
        registry.put(FaultId.FAILPOINT, (spec, seed) -> new FailpointFault(faultContext, hits(), spec, seed));
    }
}
