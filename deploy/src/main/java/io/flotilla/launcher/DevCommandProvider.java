package io.flotilla.launcher;

import io.flotilla.cli.CommandProvider;
import io.flotilla.cli.Terminal;
import picocli.CommandLine;

/** This provider brings {@code flotilla dev}, whose embedded cluster is among the tools and not on a broker's class path. */
public final class DevCommandProvider implements CommandProvider {
    @Override
    public CommandLine command(Terminal terminal) {
        return new CommandLine(new DevCommand(terminal));
    }
}
