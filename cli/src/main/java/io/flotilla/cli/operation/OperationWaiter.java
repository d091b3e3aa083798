package io.flotilla.cli.operation;

import io.flotilla.cli.command.ProgressPoller;
import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.Admin;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.OperationState;
import java.io.PrintStream;
import java.time.Duration;

/** Waits until an operation has ended, and reports progress on stderr. */
public final class OperationWaiter {
    private final Admin admin;
    private final PrintStream err;
    private final String task;

    /**
     * @param task completes the sentence "cannot …"
     */
    public OperationWaiter(Admin admin, PrintStream err, String task) {
        this.admin = admin;
        this.err = err;
        this.task = task;
    }

    /**
     * Returns the operation once it has succeeded.
     *
     * @throws CommandFailed if it ended in another state, or is still running after the timeout
     */
    public OperationDescription await(OperationDescription initial, Duration timeout) {
        ProgressPoller poller = new ProgressPoller(err, "an operation", timeout);
        int total = Math.max(initial.partitionsAtStart(), initial.partitionsRemaining());
        OperationDescription current = initial;
        while (current.isRunning()) {
            total = Math.max(total, current.partitionsRemaining());
            poller.report("operation " + current.id() + ": " + current.partitionsRemaining() + " of " + total
                    + " partitions remain");
            if (!poller.awaitNextPoll()) {
                throw timedOut(current, total, timeout);
            }
            current = admin.operation(current.id());
        }
        if (current.state() != OperationState.DONE) {
            throw notDone(current);
        }
        poller.report("operation " + current.id() + ": done");
        return current;
    }

    private CommandFailed timedOut(OperationDescription current, int total, Duration timeout) {
        return new CommandFailed(new Failure(
                "could not " + task + " within " + timeout.toMillis() + " ms",
                current.partitionsRemaining() + " of " + total + " partitions remain; operation " + current.id()
                        + " continues",
                "`flotilla operation show " + current.id() + "` for its progress, `flotilla operation cancel "
                        + current.id() + "` to end it",
                ExitCode.TIMEOUT));
    }

    private CommandFailed notDone(OperationDescription current) {
        String message = current.message().isEmpty() ? "" : ": " + current.message();
        return new CommandFailed(new Failure(
                "cannot " + task,
                "operation " + current.id() + " ended as " + OperationViews.state(current) + message,
                "`flotilla operation show " + current.id() + "`",
                ExitCode.FAILED));
    }
}
