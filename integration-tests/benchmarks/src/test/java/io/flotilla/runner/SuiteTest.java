package io.flotilla.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

final class SuiteTest {
    private static final int EXIT_CODE_OF_PARENT = 7;

    @Command(name = "sample")
    static final class Sample extends Suite {
        @Parameters
        private String outcome;

        @Mixin
        private final WorkDirectory directory = workDirectory();

        @Override
        protected Verdict run() throws IOException {
            directory.newDirectory("data");
            requireOption(!outcome.equals("invalid"), "invalid outcome");
            if (outcome.equals("crash")) {
                throw new AssertionError("broken\nsecond line");
            }
            return new Verdict(Verdict.Status.valueOf(outcome), "runs=1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PASS, 0, 0, PASS runs=1",
        "SKIPPED, 0, 0, SKIPPED runs=1",
        "FAIL, 1, 1, FAIL runs=1 logs=.*/flotilla-sample-.*",
        "crash, 1, 1, FAIL cause=broken logs=.*/flotilla-sample-.*",
        "invalid, 2, 0, FAIL ended with exit code 2"
    })
    void shouldEndWithAVerdictAndKeepOnlyTheDirectoryOfAFailure(
            String outcome, int expectedExitCode, int directoriesKept, String verdict, @TempDir Path parent) {
        Path directory = parent.resolve("not/yet");
        StringWriter output = new StringWriter();

        int exitCode = Suite.commandLine(Sample.class)
                .setOut(new PrintWriter(output))
                .execute(outcome, "--directory", directory.toString());

        assertThat(exitCode).isEqualTo(expectedExitCode);
        assertThat(output.toString().lines()).last().asString().matches("VERDICT sample " + verdict);
        assertThat(directory.toFile().list()).hasSize(directoriesKept);
    }

    @Test
    void shouldLeaveAnExceptionToTheParentCommand(@TempDir Path directory) {
        CommandLine parent = new CommandLine(CommandSpec.create())
                .addSubcommand(new Sample())
                .setExecutionExceptionHandler((failure, command, parsed) -> EXIT_CODE_OF_PARENT);

        int exitCode = parent.execute("sample", "unknown", "--directory", directory.toString());

        assertThat(exitCode).isEqualTo(EXIT_CODE_OF_PARENT);
        assertThat(directory).isEmptyDirectory();
    }
}
