package io.flotilla.cli.command;

import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.Failure;
import io.flotilla.client.Admin;
import io.flotilla.client.GroupSummary;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.text.NearestName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Adds a "did you mean" suggestion to the error for an unknown topic or group.
 *
 * @param command holds the names as the user typed them
 */
record NameSuggester(LogException refused, CommandSpec command, Admin admin) {
    private static final Set<String> TOPIC_LABELS = Set.of("TOPIC", "NAME");
    private static final Set<String> GROUP_LABELS = Set.of("GROUP");

    /**
     * Returns the exception to throw: the original one if no existing name is similar.
     *
     * @param task       completes the sentence "cannot …"
     * @param topicNames lists the topics that the command could refer to
     */
    RuntimeException withSuggestion(String task, Function<Admin, List<String>> topicNames) {
        try {
            return switch (refused.code()) {
                case UNKNOWN_TOPIC ->
                    withSuggestion(
                            task,
                            near(TOPIC_LABELS, topicNames.apply(admin)),
                            "`flotilla topic list`, with --deleted too, shows all");
                case UNKNOWN_GROUP ->
                    withSuggestion(task, near(GROUP_LABELS, groupNames()), "`flotilla group list` shows all");
                default -> refused;
            };
        } catch (LogException lookupFailure) {
            return refused; // the original error is the one to report
        }
    }

    private RuntimeException withSuggestion(String task, Optional<String> suggestion, String otherwise) {
        if (suggestion.isEmpty()) {
            return refused;
        }
        Failure failure = Failure.of(task, refused);
        String remedy = "did you mean " + suggestion.get() + "? " + otherwise;
        return new CommandFailed(new Failure(failure.what(), failure.why(), remedy, failure.exitCode()));
    }

    private List<String> groupNames() {
        return admin.groups().list().stream().map(GroupSummary::group).toList();
    }

    private Optional<String> near(Set<String> labels, List<String> known) {
        return command.args().stream()
                .filter(argument -> labels.contains(argument.paramLabel()))
                .map(ArgSpec::stringValues)
                .flatMap(List::stream)
                .filter(name -> !known.contains(name))
                .flatMap(name -> NearestName.of(name, known).stream())
                .findFirst();
    }
}
