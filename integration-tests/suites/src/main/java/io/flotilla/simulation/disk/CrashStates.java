package io.flotilla.simulation.disk;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Enumerates the subsets of a disk's pending changes that may survive a power cut: all subsets if there are few
 * changes, and a sample otherwise. Each subset is also tried with one torn write. Identical images are visited once.
 */
public final class CrashStates {
    /**
     * Limits the number of crash states at one point in time.
     *
     * @param changesExhaustive the number of pending changes up to which all subsets are visited, 0 to 20
     * @param samplesMax the number of subsets sampled beyond that, and of ways to tear the newest write; at least 1
     */
    public record Limits(int changesExhaustive, int samplesMax) {
        public Limits {
            if (changesExhaustive < 0 || changesExhaustive > 20 || samplesMax < 1) {
                throw new IllegalArgumentException("limits of " + changesExhaustive + " changes, expected 0 to 20, and "
                        + samplesMax + " samples, expected 1 or more");
            }
        }
    }

    private final List<Change> pending;
    private final SimulatedDisk disk;
    private final SplittableRandom random;
    private final Consumer<CrashImage> visitor;
    private final Set<Long> seen = new HashSet<>();

    private CrashStates(SimulatedDisk disk, SplittableRandom random, Consumer<CrashImage> visitor) {
        this.disk = disk;
        this.pending = disk.pending();
        this.random = random;
        this.visitor = visitor;
    }

    /** Visits the states that the disk may be in after a power cut now. */
    public static void visitAll(
            SimulatedDisk disk, Limits limits, SplittableRandom random, Consumer<CrashImage> visitor) {
        new CrashStates(disk, random, visitor).visit(disk.pending().size(), new BitSet(), limits);
    }

    /** Visits only the states that the disk's newest change has made possible. */
    public static void visitNew(
            SimulatedDisk disk, Limits limits, SplittableRandom random, Consumer<CrashImage> visitor) {
        int newest = disk.pending().size() - 1;
        if (newest < 0) {
            return;
        }
        BitSet always = new BitSet();
        always.set(newest);
        new CrashStates(disk, random, visitor).visit(newest, always, limits);
    }

    /** Returns one random image, in which none, some or all of the changes survive. */
    public static CrashImage anyOf(SimulatedDisk disk, SplittableRandom random) {
        CrashStates states = new CrashStates(disk, random, image -> {});
        BitSet changes = states.randomSubset(disk.pending().size());
        return CrashImage.of(disk, random.nextBoolean() ? SurvivingChanges.whole(changes) : states.tornOf(changes));
    }

    private void visit(int free, BitSet always, Limits limits) {
        if (free <= limits.changesExhaustive()) {
            for (long mask = (1L << free) - 1; mask >= 0; mask--) {
                BitSet changes = BitSet.valueOf(new long[] {mask});
                changes.or(always);
                visit(SurvivingChanges.whole(changes));
                visit(tornOf(changes));
            }
        } else {
            visitPrefixes(free, always);
            for (int sample = free + 1; sample < limits.samplesMax(); sample++) {
                BitSet changes = randomSubset(free);
                changes.or(always);
                visit(random.nextInt(3) == 0 ? tornOf(changes) : SurvivingChanges.whole(changes));
            }
        }
        if (free == pending.size() || pending.get(free) instanceof Change.Write) {
            visitTears(limits.samplesMax());
        }
    }

    /** Visits the states of a disk that persists changes in order, as a journal does. */
    private void visitPrefixes(int free, BitSet always) {
        BitSet changes = (BitSet) always.clone();
        visit(SurvivingChanges.whole(changes));
        for (int next = 0; next < free; next++) {
            changes.set(next);
            visit(SurvivingChanges.whole((BitSet) changes.clone()));
        }
    }

    /** Visits many torn versions of the newest write, with all other changes intact. */
    private void visitTears(int tearsMax) {
        int newest = pending.size() - 1;
        while (newest >= 0 && !(pending.get(newest) instanceof Change.Write)) {
            newest--;
        }
        if (newest < 0) {
            return;
        }
        BitSet all = new BitSet();
        all.set(0, pending.size());
        List<Tear> tears = Tear.of((Change.Write) pending.get(newest));
        int start = random.nextInt(tears.size());
        for (int i = 0; i < Math.min(tears.size(), tearsMax); i++) {
            visit(new SurvivingChanges(all, newest, tears.get((start + i) % tears.size())));
        }
    }

    private void visit(SurvivingChanges survivingChanges) {
        CrashImage image = CrashImage.of(disk, survivingChanges);
        if (seen.add(image.signature())) {
            visitor.accept(image);
        }
    }

    private BitSet randomSubset(int free) {
        int percent = random.nextInt(101);
        BitSet changes = new BitSet();
        for (int change = 0; change < free; change++) {
            changes.set(change, random.nextInt(100) < percent);
        }
        return changes;
    }

    /** Tears the last surviving write of one file, if any write survives. */
    private SurvivingChanges tornOf(BitSet changes) {
        int torn = -1;
        Set<Node> later = new HashSet<>();
        for (int change = changes.length() - 1; change >= 0; change = changes.previousSetBit(change - 1)) {
            if (pending.get(change) instanceof Change.Write write
                    && later.add(write.node())
                    && (torn < 0 || random.nextBoolean())) {
                torn = change;
            }
        }
        if (torn < 0) {
            return SurvivingChanges.whole(changes);
        }
        List<Tear> tears = Tear.of((Change.Write) pending.get(torn));
        return new SurvivingChanges(changes, torn, tears.get(random.nextInt(tears.size())));
    }
}
