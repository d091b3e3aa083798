package io.flotilla.cli;

import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.failure.Task;
import io.flotilla.cli.output.OutputFormat;
import io.flotilla.cli.output.Printer;
import io.flotilla.cli.output.UsersText;
import io.flotilla.client.Admin;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.TopicSummary;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that connects, does one thing and exits. Failures leave {@code run} as exceptions and are printed once. */
abstract class ClusterCommand implements Callable<Integer>, Task {
    private final Terminal terminal;
    private final Cluster.Connector connector;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection;

    @Mixin
    private OutputOptions output;

    /** They are made once a run: a password may come from a pipe. */
    private @Nullable ClientSettings settings;

    ClusterCommand(Terminal terminal, Cluster.Connector connector) {
        this.terminal = terminal;
        this.connector = connector;
    }

    /** Does the work; data goes through the printer or the terminal's {@code out}. */
    abstract ExitCode run(Cluster cluster) throws IOException;

    /** Names of the topics that the command could have meant when it hears that there is no such one. */
    List<String> topicNames(Admin admin) {
        return admin.listTopics().stream().map(TopicSummary::name).toList();
    }

    /** Checks what single options cannot, before anything is connected; throws {@link #wrong}. */
    void checkArguments() {}

    /** Names the options of {@code acl grant} that allow the whole command: a broker names only the first right that is missing. */
    Optional<String> grant() {
        return Optional.empty();
    }

    /** Connects. Overridden by a command that waits for a cluster to come up. */
    Cluster connect(Cluster.Connector to, ClientSettings settings) {
        return to.connect(settings);
    }

    @Override
    public final Integer call() throws IOException {
        settings = null;
        checkArguments();
        try (Cluster cluster = connect(connector, settings())) {
            return runOrSuggest(cluster).number();
        }
    }

    private ExitCode runOrSuggest(Cluster cluster) throws IOException {
        try {
            return run(cluster);
        } catch (LogException refused) {
            if (refused.code() == ErrorCode.NOT_AUTHORIZED && grant().isPresent()) {
                throw withGrant(Failure.of(task(), refused), grant().get());
            }
            throw new MistypedName(refused, spec, cluster.admin()).explained(task(), this::topicNames);
        }
    }

    private CommandFailed withGrant(Failure failure, String options) {
        String user = settings()
                .security()
                .login()
                .map(login -> UsersText.quoted(login.user()))
                .orElse("USER");
        String remedy = "all that this needs is `flotilla acl grant " + user + " " + options
                + "` by an administrator, unless a rule denies it: `flotilla acl check` tells";
        return new CommandFailed(new Failure(failure.what(), failure.why(), remedy, failure.exitCode()));
    }

    final ClientSettings settings() {
        if (settings == null) {
            settings = connection.settings(this::note);
        }
        return settings;
    }

    final ConnectionOptions connection() {
        return connection;
    }

    /** Tells the user something that is no failure. */
    final void note(String text) {
        terminal.err().println("note: " + text);
    }

    final Terminal terminal() {
        return terminal;
    }

    /** Whether the command line says it, and not a default. */
    final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    final OutputFormat format() {
        return output.format();
    }

    /** How long one request may take with its retries. */
    final Duration requestTimeout() {
        return settings().requestTimeout();
    }

    final Printer printer() {
        return new Printer(terminal.out(), format());
    }

    final ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
