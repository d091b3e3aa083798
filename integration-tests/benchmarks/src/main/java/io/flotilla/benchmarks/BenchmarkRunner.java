package io.flotilla.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The picocli mixin of every benchmark. It prints the environment, provides a {@link BenchmarkContext}, and produces
 * the verdict line and the exit code. If the benchmark fails, its directory is kept and named in the verdict.
 */
public final class BenchmarkRunner {
    /** The body of a benchmark. */
    public interface Measurement {
        /** Returns the details for the end of the verdict line, which may be empty. */
        String measure(BenchmarkContext context) throws IOException;
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Directory for data and logs; default a temporary directory.")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    /** Runs a benchmark as the main program and exits the JVM. */
    public static void launch(Object suite, String[] arguments) {
        System.exit(
                new CommandLine(suite).setCaseInsensitiveEnumValuesAllowed(true).execute(arguments));
    }

    /** Runs a benchmark on this machine and returns the exit code. */
    public int run(Measurement measurement) throws IOException {
        return run(Environment.line(), "", measurement);
    }

    /** @param subject the first details of the verdict line, for a benchmark that prints several verdicts */
    public int run(String environment, String subject, Measurement measurement) throws IOException {
        String suite = command.name().replace("run ", "");
        BenchmarkContext context = new BenchmarkContext(environment, directory, "flotilla-" + suite + "-");
        System.out.println(environment);
        String words = "";
        try {
            words = measurement.measure(context);
        } catch (IOException | RuntimeException failure) {
            if (command.parent() != null) {
                context.clear();
                throw failure; // the flotilla command has its own error messages and exit codes
            }
            failure.printStackTrace(System.out);
            context.setStatus(BenchmarkContext.Status.FAIL);
        }
        boolean failed = context.status() == BenchmarkContext.Status.FAIL;
        if (!failed) {
            context.clear();
        }
        String logs = context.root().map(root -> "logs=" + root).orElse("");
        System.out.println(Stream.of("VERDICT", suite, context.status().name(), subject, words, logs)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(" ")));
        return failed ? 1 : 0;
    }
}
