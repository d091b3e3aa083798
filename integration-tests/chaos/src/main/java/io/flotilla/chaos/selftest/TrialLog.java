package io.flotilla.chaos.selftest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The finished trials of a selftest, in the append-only file {@value #FILE}. An interrupted selftest resumes from it. A
 * truncated last line is ignored.
 *
 * <p>Threading: confined.
 */
final class TrialLog {
    static final String FILE = "selftest.jsonl";

    private final Path file;
    private final List<Trial> trials;

    private TrialLog(Path file, List<Trial> trials) {
        this.file = file;
        this.trials = trials;
    }

    /** Opens the log in a directory, which is created if it is missing. */
    static TrialLog open(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Files.createDirectories(directory);
        List<Trial> trials = new ArrayList<>();
        if (Files.exists(file)) {
            String content = Files.readString(file);
            String whole = content.substring(0, content.lastIndexOf('\n') + 1);
            whole.lines().map(Trial::parse).forEach(trials::add);
            if (whole.length() < content.length()) {
                Files.writeString(file, whole);
            }
        }
        return new TrialLog(file, trials);
    }

    /** All so far, in the order in which they were done. */
    List<Trial> trials() {
        return List.copyOf(trials);
    }

    /** Returns whether a trial is finished. An aborted one is repeated. */
    boolean has(String name) {
        return trials.stream()
                .anyMatch(trial -> trial.name().equals(name) && trial.problem().isEmpty());
    }

    void add(Trial trial) throws IOException {
        Files.writeString(file, trial.toJson() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        trials.add(trial);
    }
}
