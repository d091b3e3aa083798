package io.flotilla.console.change;

import io.flotilla.cli.output.Escaping;
import io.flotilla.console.http.HttpError;
import io.flotilla.console.http.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command line that a page has asked for.
 *
 * @param command such as {@code topic create}
 * @param options the options with their values, as separate words
 * @param confirmation what the user must type, if the change destroys something
 */
record Change(String command, List<String> names, List<String> options, Optional<String> confirmation) {
    private static final Map<String, String> DESCRIPTIONS = Map.of(
            "topic delete --now", "Delete the topic's records permanently. This cannot be undone.",
            "user create --replace",
                    "Replace the user's password with a random one, which is shown once. The user's ACLs are kept.",
            "user create --admin", "Create a user with all permissions, and show a random password once.",
            "acl grant --deny", "Deny the operation, whatever other ACLs allow.");

    /** @throws HttpError if the command or one of its options is not allowed */
    static Change of(Request request) {
        String command = request.text("command");
        AllowedCommand allowed = AllowedCommand.BY_NAME.get(command);
        if (allowed == null) {
            throw HttpError.badRequest("the console does not run `flotilla " + command + "`; use the command line");
        }
        List<String> words = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (Request option : request.objects("options")) {
            String name = option.text("name");
            if (allowed.flags().contains(name)) {
                words.add(name);
            } else if (allowed.options().contains(name)) {
                String value = option.text("value");
                words.addAll(value.startsWith("-") ? List.of(name + "=" + value) : List.of(name, value));
                values.add(value);
            } else {
                throw HttpError.badRequest(
                        "the console does not pass " + name + " to `flotilla " + command + "`; use the command line");
            }
        }
        List<String> names = request.texts("names");
        String subject =
                Stream.concat(names.stream(), values.stream()).findFirst().orElse(command);
        return new Change(
                command,
                names,
                words,
                allowed.destroys().test(values) ? Optional.of(Escaping.printable(subject)) : Optional.empty());
    }

    /** Returns what the change does, if a flag makes the command's own description wrong. */
    Optional<String> description() {
        return options.stream()
                .map(option -> DESCRIPTIONS.get(command + " " + option))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns the arguments of {@code flotilla}. A name is never taken for an option. */
    List<String> arguments(List<String> moreOptions) {
        List<String> all = Stream.concat(options.stream(), moreOptions.stream()).toList();
        List<List<String>> parts = names.stream().anyMatch(name -> name.startsWith("-"))
                ? List.of(all, List.of("--"), names)
                : List.of(names, all);
        return Stream.concat(Stream.of(command.split(" ")), parts.stream().flatMap(List::stream))
                .toList();
    }

    /** Returns the command as one would type it into a shell. */
    String text() {
        return arguments(List.of()).stream()
                .map(word -> word.matches("[\\w=.,:/-]+") ? word : Escaping.shellQuoted(word))
                .collect(Collectors.joining(" ", "flotilla ", ""));
    }
}
