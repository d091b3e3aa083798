package io.flotilla.manuals;

import io.flotilla.cli.Terminal;
import io.flotilla.launcher.Flotilla;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Generates the archive's {@code share} directory (help, man page, shell completion) from the commands, so that they
 * cannot differ.
 */
public final class Manuals {
    private Manuals() {}

    /**
     * Writes the files.
     *
     * @param arguments the directory, and the release's version
     */
    public static void main(String[] arguments) throws IOException {
        Path share = Path.of(arguments[0]);
        CommandLine root = Flotilla.commandLine(Terminal.ofProcess());
        write(share.resolve("help.txt"), root.getUsageMessage(Ansi.OFF));
        write(share.resolve("man/man1/flotilla.1"), ManPage.of(root, arguments[1]));
        write(share.resolve("bash-completion/completions/flotilla"), AutoComplete.bash("flotilla", root));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
