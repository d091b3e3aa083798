package io.flotilla.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

final class BenchmarkRunnerTest {
    private static final int EXIT_CODE_OF_PARENT = 7;

    @Command(name = "run sample")
    private static final class Sample implements Callable<Integer> {
        private final boolean breaks;

        @Mixin
        private BenchmarkRunner benchmarkRunner;

        Sample(boolean breaks) {
            this.breaks = breaks;
        }

        @Override
        public Integer call() throws IOException {
            return benchmarkRunner.run(benchmarkContext -> {
                benchmarkContext.newDirectory("data");
                if (breaks) {
                    throw new IllegalStateException("the sample breaks off");
                }
                return "";
            });
        }
    }

    @Test
    void shouldLeaveNothingOfASuiteThatPasses(@TempDir Path directory) {
        int exitCode = new CommandLine(new Sample(false)).execute("--directory", directory.toString());

        assertThat(exitCode).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldCreateAMissingDirectory(@TempDir Path parent) {
        Path directory = parent.resolve("not/yet");

        int exitCode = new CommandLine(new Sample(false)).execute("--directory", directory.toString());

        assertThat(exitCode).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldKeepTheDirectoryOfASuiteThatFails(@TempDir Path directory) {
        int exitCode = new CommandLine(new Sample(true)).execute("--directory", directory.toString());

        assertThat(exitCode).isOne();
        assertThat(directory).isDirectoryContaining("glob:**/flotilla-sample-*");
    }

    @Test
    void shouldLeaveAFailureToTheCommandAboveIt(@TempDir Path directory) {
        CommandLine parent = new CommandLine(CommandLine.Model.CommandSpec.create())
                .addSubcommand("sample", new Sample(true))
                .setExecutionExceptionHandler((failure, command, parsed) -> EXIT_CODE_OF_PARENT);

        int exitCode = parent.execute("sample", "--directory", directory.toString());

        assertThat(exitCode).isEqualTo(EXIT_CODE_OF_PARENT);
        assertThat(directory).isEmptyDirectory();
    }
}
