package io.flotilla.chaos.selftest;

import io.flotilla.chaos.inject.InjectedBug;
import java.util.ArrayList;
import java.util.List;

/** A trial that has yet to run. */
record TrialTask(InjectedBug bug, boolean injected, long seed) {
    /** Returns the trial's name. */
    String name() {
        return Trial.name(bug, injected, seed);
    }

    /**
     * Lists the trials of a selftest, all bugs for one seed before the next seed. The clean runs take the bugs'
     * scenarios in turn until there are enough.
     */
    static List<TrialTask> of(SelftestSettings settings) {
        List<InjectedBug> bugs = List.copyOf(settings.bugs());
        List<TrialTask> tasks = new ArrayList<>();
        int clean = 0;
        for (int round = 0; !bugs.isEmpty() && (round < settings.seeds() || clean < settings.cleanRuns()); round++) {
            for (InjectedBug injectedBug : bugs) {
                long seed = settings.firstSeed() + round;
                if (round < settings.seeds()) {
                    tasks.add(new TrialTask(injectedBug, true, seed));
                }
                if (clean < settings.cleanRuns()) {
                    tasks.add(new TrialTask(injectedBug, false, seed));
                    clean++;
                }
            }
        }
        return tasks;
    }
}
