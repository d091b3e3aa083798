package io.flotilla.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.suite.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.ParseResult;

final class SuitesTest {
    private static final Pattern STEP = Pattern.compile("(?m)^\\w+ +integration-tests/run ([^#\\n]+)");
    private static final Pattern MENTION = Pattern.compile("integration-tests/run ([a-z][^`#\\n]*)");

    static List<String> steps() throws IOException {
        return find(STEP, Checkout.resolve(".ci/steps"));
    }

    static List<String> documentedCommands() throws IOException {
        List<String> commands = new ArrayList<>();
        try (Stream<Path> top = Files.list(Checkout.resolve(""));
                Stream<Path> docs = Files.walk(Checkout.resolve("deploy/docs"))) {
            for (Path file : Stream.concat(top, docs).toList()) {
                if (file.toString().endsWith(".md")) {
                    commands.addAll(find(MENTION, file));
                }
            }
        }
        return commands;
    }

    private static List<String> find(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void shouldRunEverySuiteThatIsNotABenchmarkInCi() throws IOException {
        List<String> checks = Suites.ALL.stream()
                .filter(suite -> !suite.getAnnotation(Listing.class).benchmark())
                .map(Suite::nameOf)
                .toList();

        assertThat(steps()).map(step -> step.split(" ")[0]).containsAll(checks);
    }

    @ParameterizedTest
    @MethodSource({"steps", "documentedCommands"})
    void shouldAcceptTheSuitesAndOptionsOfCiAndTheManual(String command) {
        String[] words = command.split(" +");

        assertThatCode(() -> parse(words[0], Arrays.copyOfRange(words, 1, words.length)))
                .as(command)
                .doesNotThrowAnyException();
    }

    @Test
    void shouldLeaveFurtherArgumentsOfTaggedTestsToMaven() {
        String[] arguments = {"-pl", "!raft-log,cli", "-am", "-Dtest=A,B#shouldPass", "-Pchecks"};

        assertThat(parse("long-tests", arguments).unmatched()).containsExactly(arguments);
    }

    private static ParseResult parse(String suite, String[] arguments) {
        return Suite.commandLine(Suites.named(suite).orElseThrow()).parseArgs(arguments);
    }
}
