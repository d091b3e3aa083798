package io.flotilla.console;

import io.flotilla.cli.CommandProvider;
import io.flotilla.cli.Terminal;
import picocli.CommandLine;

/** Provides {@code flotilla console}, which is in {@code tools/} and so not on a broker's class path. */
public final class ConsoleCommandProvider implements CommandProvider {
    @Override
    public CommandLine command(Terminal terminal) {
        return new CommandLine(new ConsoleCommand(terminal));
    }
}
