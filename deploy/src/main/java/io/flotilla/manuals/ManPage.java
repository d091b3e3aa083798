package io.flotilla.manuals;

import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Generates one man page that contains the help of every command, exactly as the command prints it. */
final class ManPage {
    private ManPage() {}

    /** Returns the page in roff. */
    static String of(CommandLine root, String version) {
        String name = root.getCommandName();
        StringBuilder page = new StringBuilder();
        page.append(".TH ").append(name.toUpperCase(Locale.ROOT)).append(" 1 \"\" \"");
        page.append(name).append(' ').append(escape(version)).append("\"\n");
        page.append(".SH NAME\n").append(name).append(" \\- ");
        page.append(escape(root.getCommandSpec().usageMessage().description()[0]));
        page.append("\n.SH SYNOPSIS\n");
        addHelp(root, page);
        page.append(".SH COMMANDS\n");
        root.getSubcommands().values().forEach(command -> addSections(command, page));
        return page.toString();
    }

    private static void addSections(CommandLine command, StringBuilder page) {
        if (command.getSubcommands().isEmpty()) {
            page.append(".SS ")
                    .append(escape(command.getCommandSpec().qualifiedName()))
                    .append('\n');
            addHelp(command, page);
        }
        command.getSubcommands().values().forEach(verb -> addSections(verb, page));
    }

    private static void addHelp(CommandLine command, StringBuilder page) {
        page.append(".nf\n");
        // A line that began with a dot or an apostrophe would be a request to roff.
        command.getUsageMessage(Ansi.OFF)
                .lines()
                .forEach(line -> page.append("\\&").append(escape(line)).append('\n'));
        page.append(".fi\n");
    }

    /** Returns text as roff prints it unchanged, so that an example can be copied into a shell. */
    private static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints()
                .forEach(letter -> escaped.append(
                        switch (letter) {
                            case '\\' -> "\\e";
                            case '-' -> "\\-";
                            case '\'' -> "\\(aq";
                            case '`' -> "\\(ga";
                            case '~' -> "\\(ti";
                            case '^' -> "\\(ha";
                            default ->
                                letter < 128
                                        ? Character.toString(letter)
                                        : String.format(Locale.ROOT, "\\[u%04X]", letter);
                        }));
        return escaped.toString();
    }
}
