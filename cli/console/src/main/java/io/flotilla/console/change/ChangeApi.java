package io.flotilla.console.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cli.CommandStyle;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.tree.ClientCommands;
import io.flotilla.console.http.HttpError;
import io.flotilla.console.http.Request;
import io.flotilla.console.login.Viewer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Plans and runs a change. */
public final class ChangeApi {
    private static final int OUTPUT_LINES_MAX = 200;

    /** What a command printed. */
    private record Outcome(boolean succeeded, String output) {}

    /** @param dryRun empty if the command has none */
    private record Plan(String command, String description, Optional<Outcome> dryRun, Optional<String> confirmation) {}

    private final Change change;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final CommandLine root = new CommandLine(CommandSpec.create().name("flotilla"));

    private ChangeApi(Viewer viewer, Request request) {
        this.change = Change.of(request);
        PrintStream printed = new PrintStream(output, true, UTF_8);
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(request.optional("input").orElse("").getBytes(UTF_8)), printed, printed);
        ClientCommands.addTo(root, terminal, settings -> new BorrowedClient(viewer.client()));
        CommandStyle.applyTo(root, terminal);
    }

    public static Object plan(Viewer viewer, Request request) {
        return new ChangeApi(viewer, request).plan();
    }

    public static Object apply(Viewer viewer, Request request) {
        ChangeApi api = new ChangeApi(viewer, request);
        Optional<String> required = api.change.confirmation();
        if (required.isPresent() && !required.equals(request.optional("confirmation"))) {
            throw HttpError.badRequest("nothing was changed; type '" + required.get() + "' to confirm");
        }
        Outcome outcome = api.run(api.spec().findOption("--yes") == null ? List.of() : List.of("--yes"));
        viewer.audit().log(request, api.change.text(), outcome.succeeded() ? "ok" : "failed");
        return outcome;
    }

    private Plan plan() {
        CommandSpec spec = spec();
        return new Plan(
                change.text(),
                change.description().orElse(spec.usageMessage().description()[0]),
                spec.findOption("--dry-run") == null ? Optional.empty() : Optional.of(run(List.of("--dry-run"))),
                change.confirmation());
    }

    private CommandSpec spec() {
        CommandLine command = root;
        for (String word : change.command().split(" ")) {
            command = Objects.requireNonNull(command.getSubcommands().get(word));
        }
        return command.getCommandSpec();
    }

    private Outcome run(List<String> options) {
        // The timeout is that of produce. Other commands have the one of the viewer's client.
        List<String> all =
                Stream.concat(options.stream(), Stream.of("--timeout=5s")).toList();
        int exitCode = root.execute(change.arguments(all).toArray(String[]::new));
        List<String> lines = output.toString(UTF_8).lines().toList();
        String more =
                lines.size() > OUTPUT_LINES_MAX ? "\nand " + (lines.size() - OUTPUT_LINES_MAX) + " more lines" : "";
        return new Outcome(
                exitCode == ExitCode.OK.number(),
                lines.stream().limit(OUTPUT_LINES_MAX).collect(Collectors.joining("\n", "", more)));
    }
}
