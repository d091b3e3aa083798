package io.flotilla.cli.command;

import io.flotilla.cli.failure.Task;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** A command that only groups subcommands (verbs), such as {@code topic}, {@code partition} or {@code broker}. */
@Command(synopsisSubcommandLabel = "VERB")
public final class Noun {

    private Noun() {}

    /** @param verbs the subcommands, in the order in which help lists them */
    public static CommandLine of(String name, String description, Task... verbs) {
        CommandLine noun = new CommandLine(new Noun());
        noun.getCommandSpec().name(name).usageMessage().description(description);
        for (Task verb : verbs) {
            noun.addSubcommand(verb);
        }
        return noun;
    }
}
