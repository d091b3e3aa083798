package io.flotilla.chaos.fault.shim;

import io.flotilla.chaos.fault.DiskFullRecovery;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.chaos.fault.journal.Journal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A fault made of shim rules and verified by their hit counts. It affects only calls that the broker makes, and a
 * broker without writes syncs nothing.
 */
final class ShimFault implements SlowRecoveryFault {
    /** What the rules do to the broker. */
    enum Effect {
        /** It goes on. */
        GOES_ON,
        /** It may end by itself, even when the rules are gone, and is started again then. */
        MAY_END,
        /** Replicas of it stop, or it ends; at the end it is killed and started, as after a disk was replaced. */
        FAILS,
        /** It ends at once. */
        DIES
    }

    private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(15);

    private final FaultContext faultContext;
    private final Shim shim;
    private final FaultSpec spec;
    private final long seed;
    private final Effect effect;
    private final Function<Path, List<ShimRule>> rules;
    private final SortedMap<Integer, List<Integer>> slots = new TreeMap<>();
    private final List<Long> journaled = new ArrayList<>();

    /** @param rules for a data directory, one or more */
    ShimFault(
            FaultContext faultContext,
            Shim shim,
            FaultSpec spec,
            long seed,
            Effect effect,
            Function<Path, List<ShimRule>> rules) {
        this.faultContext = faultContext;
        this.shim = shim;
        this.spec = spec;
        this.seed = seed;
        this.effect = effect;
        this.rules = rules;
    }

    @Override
    public List<Integer> arm() {
        List<Integer> victims = faultContext.roles().resolve(spec.target(), seed);
        for (int id : victims) {
            ShimControl control = shim.control(id);
            journaled.add(faultContext
                    .journal()
                    .add(Journal.CONTROL_FILE, List.of(control.rulesFile().toString()), List.of()));
            if (effect != Effect.GOES_ON) {
                faultContext.allowExit(id);
            }
            List<Integer> own = new ArrayList<>();
            slots.put(id, own);
            rules.apply(faultContext.cluster().dataDirectory(id)).forEach(rule -> own.add(control.add(rule)));
        }
        return victims;
    }

    @Override
    public String verify() {
        FaultContext.await(
                PROOF_TIMEOUT,
                "calls of " + FaultContext.names(List.copyOf(slots.keySet())) + " to be intercepted",
                () -> slots.keySet().stream().allMatch(id -> hits(id) > 0),
                () -> "intercepted: " + counts());
        if (effect == Effect.DIES) {
            FaultContext.await(
                    PROOF_TIMEOUT,
                    FaultContext.names(List.copyOf(slots.keySet())) + " to die",
                    () -> slots.keySet().stream().noneMatch(faultContext.cluster()::isRunning),
                    () -> faultContext.cluster().runningIds() + " run");
            return "calls intercepted: " + counts() + "; exit codes "
                    + slots.keySet().stream()
                            .map(faultContext.cluster()::awaitExit)
                            .toList();
        }
        return "calls intercepted: " + counts();
    }

    private long hits(int id) {
        return slots.getOrDefault(id, List.of()).stream()
                .mapToLong(slot -> shim.control(id).hits(slot))
                .sum();
    }

    private String counts() {
        return slots.keySet().stream().map(id -> hits(id) + " of broker " + id).collect(Collectors.joining(", "));
    }

    @Override
    public void disarm() {
        if (journaled.isEmpty()) {
            return;
        }
        slots.forEach((id, own) -> own.forEach(slot -> shim.control(id).remove(slot)));
        journaled.forEach(faultContext.journal()::done);
        journaled.clear();
        if (effect == Effect.FAILS) {
            faultContext.kill(slots.keySet());
        }
        if (effect == Effect.FAILS || effect == Effect.DIES) {
            slots.keySet().forEach(faultContext::forbidExit);
        }
        faultContext.launch(slots.keySet());
    }

    @Override
    public void awaitRecovery() {
        if (effect == Effect.MAY_END) {
            DiskFullRecovery.await(faultContext, slots.keySet());
        } else {
            faultContext.awaitReady(slots.keySet());
        }
    }
}
