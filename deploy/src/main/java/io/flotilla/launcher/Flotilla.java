package io.flotilla.launcher;

import static java.util.Objects.requireNonNull;

import io.flotilla.broker.BrokerCommand;
import io.flotilla.broker.BrokerMain;
import io.flotilla.cli.CommandProvider;
import io.flotilla.cli.CommandStyle;
import io.flotilla.cli.Terminal;
import io.flotilla.cli.failure.FailureReporter;
import io.flotilla.cli.tree.ClientCommands;
import io.flotilla.export.PartitionExport;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The root of all commands, and the process's entry point. */
@Command(
        name = "flotilla",
        description = "A replicated, partitioned log with one Raft group per partition.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = Version.class,
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla dev                           start a cluster on this machine",
            "  flotilla topic create orders -p 3      run this in another terminal",
            "  echo hello | flotilla produce orders",
            "  flotilla consume orders --until end",
            "",
            "Exit codes: 0 success, 1 failure, 2 usage error, 3 not found, 4 cannot connect, 5 not authorized,",
            "6 conflict, 7 timeout, 8 and 9 doctor has found problems, 130 interrupted by Ctrl-C."
        })
public final class Flotilla implements Runnable {

    @Spec
    private CommandSpec spec;

    private Flotilla() {}

    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        System.setProperty(
                LogSetup.DEFAULT_LEVEL_PROPERTY,
                words.contains("start") ? "info" : "warn,flotilla.audit=info,io.flotilla.mirror=info");
        if (words.contains("start") || words.contains("dev")) {
            // Not for short commands: it would double the time they take to start.
            BrokerMain.bridgeLogging();
        }
        BrokerMain.runToTheEnd(
                () -> execute(commandLine(Terminal.ofProcess(), words.isEmpty() ? "" : words.getFirst()), arguments));
    }

    private static int execute(CommandLine root, String[] arguments) {
        String[] typed;
        try {
            typed = RawArguments.restore(arguments);
        } catch (IllegalArgumentException unreadable) {
            return new FailureReporter()
                    .handleParseException(new ParameterException(root, unreadable.getMessage()), arguments);
        }
        return root.execute(typed);
    }

    /** All commands, ready to execute. */
    public static CommandLine commandLine(Terminal terminal) {
        return commandLine(terminal, "");
    }

    /** Only the command with this name if it is a common one, because building all takes a quarter of a short run. */
    static CommandLine commandLine(Terminal terminal, String name) {
        CommandLine root = new CommandLine(new Flotilla());
        root.getCommandSpec()
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Show the version.")
                        .build());
        if (!ClientCommands.addOneTo(root, terminal, name) && !addProvided(root, terminal, name)) {
            ClientCommands.addTo(root, terminal);
            ServiceLoader.load(CommandProvider.class)
                    .forEach(provider -> root.addSubcommand(provider.command(terminal)));
        }
        CommandLine broker = root.getSubcommands().get("broker");
        if (broker != null) {
            broker.addSubcommand(requireNonNull(
                    new CommandLine(new BrokerCommand()).getSubcommands().get("start")));
        }
        CommandLine partition = root.getSubcommands().get("partition");
        if (partition != null) {
            partition.addSubcommand(new PartitionExport(terminal));
        }
        CommandStyle.applyTo(root, terminal);
        return root;
    }

    private static boolean addProvided(CommandLine root, Terminal terminal, String name) {
        for (CommandProvider provider : ServiceLoader.load(CommandProvider.class)) {
            if (provider.isNamed(name)) {
                root.addSubcommand(provider.command(terminal));
                return true;
            }
        }
        return false;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }
}
