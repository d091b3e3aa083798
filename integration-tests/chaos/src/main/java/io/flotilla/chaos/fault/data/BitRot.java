package io.flotilla.chaos.fault.data;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.cluster.Awaiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * N19: corrupts stored bytes. With {@code state=stopped} the broker is killed, damaged and restarted; with
 * {@code state=running} its files change while it runs. {@code count} storage units, 1 to 20, are damaged. {@code unit}
 * chooses their kind: any, replica, metadata, index or identity. {@code mutations} lists the corruptions, by default
 * all that are possible. Unless {@code beyond=true}, only a minority of brokers is hit, and never the same unit on two
 * of them. Damage that is not repaired within {@code heal.ms} after disarming, 15,000 by default, is reverted, since a
 * broker may not scrub its closed segments for a week.
 */
public final class BitRot implements SlowRecoveryFault {
    private static final long HEAL_MILLIS_MAX = 600_000;
    private static final Path NO_COPY = Path.of("/nonexistent");
    private static final Set<Corruption> IN_PLACE = EnumSet.of(Corruption.FLIP, Corruption.ZERO);

    private final FaultContext faultContext;
    private final FaultSpec spec;
    private final long seed;
    private final boolean running;
    private final int count;
    private final String unit;
    private final List<Corruption> mutations;
    private final boolean beyond;
    private final Duration heal;
    private final SortedMap<Integer, List<Damage>> damages = new TreeMap<>();
    private final List<String> proofs = new ArrayList<>();
    private boolean armed;

    public BitRot(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.running = parameters.choice("state", "stopped", "running").equals("running");
        this.count = (int) parameters.number("count", 1, 1, 20);
        this.unit = parameters.choice("unit", "any", "replica", "metadata", "index", "identity");
        this.beyond = parameters.choice("beyond", "false", "true").equals("true");
        this.heal = Duration.ofMillis(parameters.number("heal.ms", 15_000, 0, HEAL_MILLIS_MAX));
        this.mutations = mutations(parameters.text("mutations", ""), running);
        parameters.requireAllKnown();
    }

    private static List<Corruption> mutations(String words, boolean running) {
        Set<Corruption> chosen = EnumSet.noneOf(Corruption.class);
        try {
            for (String word : words.isEmpty() ? new String[0] : words.split(",", -1)) {
                chosen.add(Corruption.valueOf(word.strip().toUpperCase(Locale.ROOT)));
            }
        } catch (IllegalArgumentException unknown) {
            throw new FaultException(
                    "parameter mutations is '" + words + "'; write some of " + EnumSet.allOf(Corruption.class)
                            + ", with commas",
                    unknown);
        }
        if (chosen.isEmpty()) {
            chosen.addAll(EnumSet.allOf(Corruption.class));
        }
        if (running) {
            chosen.retainAll(IN_PLACE);
        }
        if (chosen.isEmpty()) {
            throw new FaultException("on a running broker only " + IN_PLACE + " are possible, not '" + words + "'");
        }
        return List.copyOf(chosen);
    }

    @Override
    public List<Integer> arm() {
        List<Integer> victims = faultContext.roles().resolve(spec.target(), seed);
        faultContext.requireMinority(victims, beyond);
        armed = true;
        victims.forEach(faultContext::allowExit);
        try {
            List<StorageUnit> taken = new ArrayList<>();
            for (int id : victims) {
                damages.put(id, List.of());
                if (!running) {
                    faultContext.kill(List.of(id));
                }
                damage(id, taken);
            }
        } catch (IOException failure) {
            throw new FaultException("cannot damage files of " + FaultContext.names(victims), failure);
        }
        faultContext.start(victims);
        return victims;
    }

    private void damage(int id, List<StorageUnit> taken) throws IOException {
        Path data = faultContext.cluster().dataDirectory(id);
        List<StorageUnit> units = StorageUnits.of(data).stream()
                .filter(found -> isWanted(found)
                        && (beyond
                                || taken.stream()
                                        .noneMatch(other -> other.name().equals(found.name()))))
                .toList();
        List<Damage> drawn = new DamagePlan(seed, mutations, file -> NO_COPY).draw(id, units, count);
        damages.put(id, drawn);
        for (Damage damage : drawn) {
            taken.add(damage.unit());
            if (running) {
                damage.applyInPlace();
            } else {
                damage.apply();
            }
            if (damage.isChange() && damage.isDone()) {
                proofs.add("broker " + id + ": " + damage);
            }
        }
    }

    private boolean isWanted(StorageUnit found) {
        return switch (unit) {
            case "any" -> true;
            case "replica" -> found.partition().isPresent();
            default -> found.name().equals(unit);
        };
    }

    @Override
    public String verify() {
        if (proofs.isEmpty()) {
            throw new FaultException("no file differs; there may be none of unit '" + unit + "'");
        }
        return String.join("; ", proofs);
    }

    @Override
    public void disarm() {
        if (!armed) {
            return;
        }
        armed = false;
        damages.keySet().forEach(faultContext::forbidExit);
        faultContext.launch(damages.keySet());
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(damages.keySet());
        for (int id : damages.keySet()) {
            if (!isHealed(id)) {
                revert(id);
            }
        }
    }

    private boolean isHealed(int id) {
        try {
            Awaiting.until(
                    heal,
                    "damage of broker " + id + " to heal",
                    () -> damages.getOrDefault(id, List.of()).stream().noneMatch(Damage::matters),
                    () -> "some is left");
            return true;
        } catch (IllegalStateException left) {
            return false;
        }
    }

    private void revert(int id) {
        faultContext.kill(List.of(id));
        try {
            for (Damage damage : damages.getOrDefault(id, List.of())) {
                if (damage.matters()) {
                    damage.revert();
                }
            }
        } catch (IOException failure) {
            throw new FaultException("cannot restore the files of broker " + id, failure);
        } finally {
            faultContext.start(List.of(id));
        }
    }
}
