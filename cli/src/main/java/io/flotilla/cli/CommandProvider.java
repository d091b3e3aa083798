package io.flotilla.cli;

import picocli.CommandLine;

/**
 * Contributes a command from another module. The launcher finds providers on the class path through
 * {@link java.util.ServiceLoader} and adds their commands to its own, so a distribution without the module simply lacks
 * the command.
 */
public interface CommandProvider {
    /**
     * Returns the command with its subcommands. Users invoke it by the command's own name.
     *
     * @param terminal the streams that the command reads and writes
     */
    CommandLine command(Terminal terminal);

    /** Returns true if the command has this name, so that the launcher need not build the others. False is always safe. */
    default boolean isNamed(String name) {
        return false;
    }
}
