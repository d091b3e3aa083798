package io.flotilla.launcher;

import io.flotilla.cli.CommandProvider;
import io.flotilla.cli.Terminal;
import picocli.CommandLine;

/** Provides {@code flotilla dev}. Its embedded cluster is in {@code tools/}, which is not on a broker's class path. */
public final class DevCommandProvider implements CommandProvider {
    @Override
    public CommandLine command(Terminal terminal) {
        return new CommandLine(new DevCommand(terminal));
    }

    @Override
    public boolean isNamed(String name) {
        return name.equals("dev");
    }
}
