package io.flotilla.chaos.command;

import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The directory of one run. It holds the plan, the history, the brokers' directories, the check results and the report.
 */
record RunDirectory(Path path) {
    /** The name of the HTML report. */
    static final String REPORT = "report.html";

    /** The name of the same figures in Markdown. */
    static final String FIGURES = "figures.md";

    /** The number of examples printed per check. The files have more. */
    static final int EXAMPLES_SHOWN = 3;

    RunDirectory {
        path = path.toAbsolutePath().normalize();
    }

    Path history() {
        return path.resolve(ChaosRun.HISTORY);
    }

    /**
     * Makes the directory, or takes an empty one.
     *
     * @throws CommandFailed if there is something in it: nothing of another run is ever overwritten
     */
    RunDirectory created(String task) throws IOException {
        Files.createDirectories(path);
        try (Stream<Path> content = Files.list(path)) {
            if (content.findAny().isPresent()) {
                throw new CommandFailed(new Failure(
                        "cannot " + task, path + " is not empty", "name another --directory", ExitCode.CONFLICT));
            }
        }
        return this;
    }

    /** @throws CommandFailed if there is no history in the directory */
    RunDirectory existing(String task) {
        if (!Files.isDirectory(history())) {
            throw new CommandFailed(new Failure(
                    "cannot " + task,
                    path + " has no directory '" + ChaosRun.HISTORY + "'",
                    "name the --directory of a run",
                    ExitCode.NOT_FOUND));
        }
        return this;
    }
}
