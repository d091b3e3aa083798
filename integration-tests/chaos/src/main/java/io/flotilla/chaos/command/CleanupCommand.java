package io.flotilla.chaos.command;

import io.flotilla.chaos.fault.journal.Cleanup;
import io.flotilla.chaos.fault.journal.HarnessRunningException;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.failure.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "cleanup",
        description = {
            "Remove what a killed run has left: processes, namespaces, mounts and loop devices.",
            "",
            "Follows the run's journal, and touches a process, running or stopped, only if the run started it. It"
                    + " is safe to repeat. Histories and logs are kept."
        },
        footerHeading = "%nExamples:%n",
        footer = "  flotilla chaos cleanup chaos-42")
final class CleanupCommand implements Callable<Integer>, Task {
    private final Terminal terminal;

    @Parameters(paramLabel = "FOLDER", description = "The directory of the run.")
    private Path directory;

    @SuppressWarnings("NullAway.Init") // set by picocli
    CleanupCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public String task() {
        return "clean up after the run in " + directory;
    }

    @Override
    public Integer call() throws IOException {
        try {
            List<String> undone = Cleanup.run(directory);
            undone.forEach(terminal.out()::println);
            terminal.out().println(undone.isEmpty() ? "nothing was left" : "clean");
            terminal.out().flush();
            return ExitCode.OK.number();
        } catch (HarnessRunningException running) {
            throw new CommandFailed(new Failure(
                    "cannot " + task(), String.valueOf(running.getMessage()), "then try again", ExitCode.CONFLICT));
        }
    }
}
