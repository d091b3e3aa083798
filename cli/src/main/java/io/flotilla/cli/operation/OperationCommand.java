package io.flotilla.cli.operation;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.WaitTime;
import io.flotilla.cli.command.ClusterCommand;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.client.Admin;
import io.flotilla.client.OperationDescription;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that starts a long-running operation, optionally waits for it to finish, and prints it. */
public abstract class OperationCommand extends ClusterCommand {

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = WaitTime.Converter.class,
            description = "Wait up to this long (90s, 10m, 2h) for the operation to finish, and report progress on"
                    + " stderr. The operation continues after a timeout.")
    private @Nullable WaitTime wait;

    protected OperationCommand(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    protected abstract OperationDescription start(Admin admin);

    /** Whether to start the operation. A destructive command asks for confirmation here. */
    protected boolean shouldStart(Admin admin) throws IOException {
        return true;
    }

    @Override
    protected final ExitCode run(ClusterClient cluster) throws IOException {
        if (!shouldStart(cluster.admin())) {
            return ExitCode.OK;
        }
        OperationDescription operation = start(cluster.admin());
        if (wait != null) {
            operation =
                    new OperationWaiter(cluster.admin(), terminal().err(), task()).await(operation, wait.duration());
        }
        printer().show(OperationViews.OPERATION, operation);
        return ExitCode.OK;
    }
}
