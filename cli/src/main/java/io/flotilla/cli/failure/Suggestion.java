package io.flotilla.cli.failure;

import io.flotilla.protocol.text.NearestName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Suggests a correction for an unknown command or option. */
final class Suggestion {
    /** Commands and options of Kafka's scripts, rpk and nats, mapped to their equivalents here. */
    private static final Map<String, String> OTHER_TOOLS = Map.ofEntries(
            Map.entry("describe", "show"),
            Map.entry("info", "show"),
            Map.entry("ls", "list"),
            Map.entry("add", "create"),
            Map.entry("rm", "delete"),
            Map.entry("remove", "delete"),
            Map.entry("update", "alter"),
            Map.entry("edit", "alter"),
            Map.entry("--bootstrap-server", "--bootstrap"),
            Map.entry("--brokers", "--bootstrap"),
            Map.entry("--replicas", "--replication-factor"),
            Map.entry("--from-beginning", "--from earliest"),
            Map.entry("--offset", "--from"),
            Map.entry("--max-messages", "--count"),
            Map.entry("--num", "--count"));

    private Suggestion() {}

    /** Returns a sentence to append to the error message; empty if nothing is similar. */
    static Optional<String> of(UnmatchedArgumentException unmatched) {
        String word = unmatched.getUnmatched().get(0).split("=", 2)[0];
        CommandSpec command = unmatched.getCommandLine().getCommandSpec();
        boolean isOption = word.startsWith("--");
        if (!isOption && command.subcommands().isEmpty()) {
            return Optional.of("a value with a space in it needs quotes, such as '1h ago'");
        }
        Optional<String> suggestion = isOption
                ? near(word, longOptions(command))
                : near(word, command.subcommands().keySet()).or(() -> verbFirst(unmatched.getUnmatched(), command));
        return suggestion.map(words -> "did you mean " + words + "?");
    }

    /** Turns {@code list topics} into {@code topic list}. */
    private static Optional<String> verbFirst(List<String> words, CommandSpec command) {
        return words.stream()
                .skip(1)
                .findFirst()
                .flatMap(noun -> NearestName.of(noun, command.subcommands().keySet()))
                .filter(noun -> has(command.subcommands().get(noun), words.get(0)))
                .map(noun -> noun + " " + words.get(0));
    }

    private static boolean has(@Nullable CommandLine noun, String verb) {
        return noun != null && noun.getSubcommands().containsKey(verb);
    }

    private static Optional<String> near(String word, Collection<String> known) {
        return Optional.ofNullable(OTHER_TOOLS.get(word))
                .filter(ours -> known.contains(ours.split(" ", 2)[0]))
                .or(() -> NearestName.of(word, known));
    }

    private static List<String> longOptions(CommandSpec command) {
        return command.optionsMap().keySet().stream()
                .filter(name -> name.startsWith("--"))
                .toList();
    }
}
