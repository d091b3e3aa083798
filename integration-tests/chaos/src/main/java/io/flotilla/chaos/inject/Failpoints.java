package io.flotilla.chaos.inject;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The failpoints of one cluster's brokers. They are installed at startup and do nothing until they get a command. An
 * idle failpoint costs a few microseconds per hit.
 *
 * @param directory of the run; its path must not have a space
 * @param enabled the faults that the cluster is prepared for; those of {@link JvmFault} use the same agent
 */
public record Failpoints(Path directory, Set<FaultId> enabled) {
    static final String SCRIPT = "failpoints.btm";

    /** Returns whether a kind of fault needs the agent. */
    public static boolean provides(FaultId id) {
        return id == FaultId.FAILPOINT || JvmFault.KINDS.contains(id);
    }

    /** Returns the JVM flags for brokers with failpoints, and optionally with an injected bug. */
    public List<String> jvmFlags(Optional<InjectedBug> bug) {
        List<String> scripts = new ArrayList<>(List.of(SCRIPT));
        if (!Collections.disjoint(enabled, JvmFault.KINDS)) {
            scripts.add(JvmFault.SCRIPT);
        }
        bug.map(InjectedBug::script).ifPresent(scripts::add);
        return BytemanAgent.flags(directory, scripts);
    }

    /** How often failpoints have failed. */
    public RuleHits hits() {
        return new RuleHits(BytemanAgent.hits(directory));
    }

    /** Adds its kinds of faults to those that are possible; the brokers need {@link #jvmFlags}. */
    public void register(FaultRegistry registry, FaultContext faultContext) {
        registry.put(FaultId.FAILPOINT, (spec, seed) -> new FailpointFault(faultContext, hits(), spec, seed));
        JvmFault.KINDS.stream()
                .filter(enabled::contains)
                .forEach(id -> registry.put(id, (spec, seed) -> new JvmFault(faultContext, hits(), spec, seed)));
    }
}
