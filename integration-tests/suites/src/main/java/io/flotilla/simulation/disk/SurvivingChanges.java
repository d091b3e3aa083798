package io.flotilla.simulation.disk;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pending changes of a disk that survive a power cut.
 *
 * @param changes indexes into the list of pending changes
 * @param torn the index of the one write that survives only in part, or -1
 * @param tear the part that survives
 */
record SurvivingChanges(BitSet changes, int torn, @Nullable Tear tear) {
    static SurvivingChanges whole(BitSet changes) {
        return new SurvivingChanges(changes, -1, null);
    }

    boolean has(int change) {
        return changes.get(change);
    }

    @Nullable
    Tear tearOf(int change) {
        return change == torn ? tear : null;
    }

    String describe(List<Change> pending) {
        StringBuilder description = new StringBuilder();
        for (int i = 0; i < pending.size(); i++) {
            String outcome = i == torn ? "TORN " + tear : has(i) ? "kept" : "LOST";
            description.append("\n    ").append(outcome).append("  ").append(pending.get(i));
        }
        return description.isEmpty() ? "nothing was pending" : description.toString();
    }
}
