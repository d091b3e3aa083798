package io.flotilla.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.output.OutputFormat;
import io.flotilla.cli.output.Printer;
import io.flotilla.cli.output.View;
import io.flotilla.client.AccessOperation;
import io.flotilla.client.AccessResource;
import io.flotilla.client.Admin;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The {@code --dry-run} and {@code --yes} options and the confirmation prompt of all destructive commands.
 *
 * <p>{@code --dry-run} shows what would be removed, and {@code --yes} proceeds. Without either, an interactive user is
 * shown what would be removed and is prompted. A script is never prompted, even if it has a terminal: the command
 * fails, or proceeds if it did so in earlier releases.
 */
public final class Confirmation {
    private static final Set<String> YES_ANSWERS = Set.of("y", "yes");

    @Option(
            names = "--yes",
            description = "Do not ask for confirmation. Without this option, an interactive user is asked.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show what would be done, without changing anything.")
    private boolean dryRun;

    /**
     * Validates the options of a command that requires {@code --yes} in scripts.
     *
     * @param action what would be done, such as {@code deleting topic orders}
     */
    public void checkRequiringYes(ClusterCommand command, String action) {
        check(command);
        if (!yes && !dryRun && !command.terminal().interactive()) {
            throw command.usageError(action + " needs --yes, or --dry-run to see what would be done");
        }
    }

    /** Validates the options of a command that proceeds in scripts without {@code --yes}. */
    public void check(ClusterCommand command) {
        if (yes && dryRun) {
            throw command.usageError("--yes and --dry-run are mutually exclusive");
        }
    }

    public boolean isDryRun() {
        return dryRun;
    }

    /** Whether the plan will be shown, either for a dry run or before a prompt. */
    public boolean showsPlan(ClusterCommand command) {
        return dryRun || (!yes && command.terminal().interactive());
    }

    /** Fails before a plan is shown if the broker would refuse the change for lack of this permission. */
    public void checkPermission(
            ClusterCommand command, Admin admin, AccessOperation operation, AccessResource resource) {
        try {
            if (showsPlan(command)) {
                admin.checkPermission(operation, resource);
            }
        } catch (LogException refused) {
            tolerateOlderBroker(command, refused, "your permission");
        }
    }

    /** Rethrows a refusal unless it only says that the broker is too old for the check. */
    public static void tolerateOlderBroker(ClusterCommand command, LogException refused, String unchecked) {
        if (refused.code() != ErrorCode.UNSUPPORTED_VERSION) {
            throw refused;
        }
        command.note(
                "the broker's release cannot check " + unchecked + " in advance; the change itself may be refused");
    }

    /**
     * Returns whether to proceed, which is never the case after a dry run.
     *
     * @param plan     what would be done; computed only if it is shown
     * @param question the prompt, such as {@code Delete topic orders?}
     * @throws CommandFailed if the user declines
     */
    public <T> boolean confirm(ClusterCommand command, View<T> view, Supplier<List<T>> plan, String question)
            throws IOException {
        if (dryRun) {
            command.printer().list(view, plan.get());
            return false;
        }
        if (!yes && command.terminal().interactive()) {
            new Printer(command.terminal().err(), OutputFormat.TABLE).list(view, plan.get());
            prompt(command, question);
        }
        return true;
    }

    /** Like {@link #confirm}, for cases where no plan is available and a dry run is therefore impossible. */
    public boolean confirmWithoutPlan(ClusterCommand command, String question) throws IOException {
        if (!yes && command.terminal().interactive()) {
            prompt(command, question);
        }
        return true;
    }

    private static void prompt(ClusterCommand command, String question) throws IOException {
        Terminal terminal = command.terminal();
        terminal.err().print(question + " [y/N] ");
        terminal.err().flush();
        String answer = new BufferedReader(new InputStreamReader(terminal.in(), UTF_8)).readLine();
        if (answer == null || !YES_ANSWERS.contains(answer.strip().toLowerCase(Locale.ROOT))) {
            throw new CommandFailed(new Failure(
                    "did not " + command.task(),
                    "the answer was not yes; nothing was changed",
                    "answer y, or pass --yes",
                    ExitCode.FAILED));
        }
    }
}
