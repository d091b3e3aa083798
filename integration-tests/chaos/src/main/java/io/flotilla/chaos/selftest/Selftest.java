package io.flotilla.chaos.selftest;

import io.flotilla.chaos.check.mutation.HistoryMutations;
import io.flotilla.cluster.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Tests that the checker finds injected bugs, and raises no alarm for clusters without one. */
public final class Selftest {
    /** The length of the history that is mutated. */
    private static final long HISTORY_STEPS = 20_000;

    private Selftest() {}

    /**
     * Checks the mutated histories, then runs the trials that the directory's trial log lacks, all bugs for one seed
     * before the next seed. A trial's directory is kept if its result is unexpected. Trials that finish while the
     * process shuts down do not count.
     *
     * @param progress receives a line for each trial
     * @return the results of all trials in the log
     * @throws IOException if the directory cannot be written
     */
    public static SelftestTable run(SelftestSettings settings, Consumer<String> progress) throws IOException {
        TrialLog trialLog = TrialLog.open(settings.directory());
        List<HistoryMutations.Row> mutations = mutations(settings, progress);
        List<TrialTask> open = TrialTask.of(settings).stream()
                .filter(task -> !trialLog.has(task.name()))
                .toList();
        progress.accept(open.size() + " trials to do, " + settings.parallel() + " at a time, "
                + trialLog.trials().size() + " done before");
        int before = trialLog.trials().size();
        AtomicBoolean ending = new AtomicBoolean();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ending.set(true), "selftest-ending"));
        ParallelTrials.run(
                open,
                settings.parallel(),
                task -> new TrialRunner(task, settings.client(), settings.directory()).run(),
                trial -> {
                    if (ending.get()) {
                        return; // its brokers were stopped in the middle, so what it says proves nothing
                    }
                    trialLog.add(trial);
                    progress.accept(line(trial, trialLog.trials().size() - before, open.size()));
                });
        return SelftestTable.of(trialLog.trials(), mutations);
    }

    private static String line(Trial trial, int number, int count) {
        return String.format(
                Locale.ROOT,
                "%d/%d %s %s %s%s in %d s",
                number,
                count,
                trial.name(),
                trial.result().name().toLowerCase(Locale.ROOT),
                trial.violated(),
                trial.problem().isEmpty() ? "" : " " + trial.problem(),
                trial.seconds());
    }

    private static List<HistoryMutations.Row> mutations(SelftestSettings settings, Consumer<String> progress)
            throws IOException {
        Path directory = Files.createDirectories(settings.directory().resolve("mutations"));
        List<HistoryMutations.Row> rows = HistoryMutations.run(settings.firstSeed(), HISTORY_STEPS, directory);
        DirectoryTree.delete(directory);
        progress.accept("of " + rows.size() + " histories, valid and mutated, "
                + rows.stream().filter(HistoryMutations.Row::isCorrect).count() + " were classified correctly");
        return rows;
    }
}
