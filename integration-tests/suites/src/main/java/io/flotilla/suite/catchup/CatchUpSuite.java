package io.flotilla.suite.catchup;

import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Entry point of {@code integration-tests/run catch-up}. */
@Command(
        name = "run catch-up",
        mixinStandardHelpOptions = true,
        description = "Stops a broker until the others have purged the Raft entries that it lacks, restarts"
                + " it, and measures the bytes and the time that its replica needs to catch up.")
public final class CatchUpSuite implements Callable<Integer> {
    private static final long MIB = 1 << 20;
    private static final long BYTES_MIN = 48 * MIB;

    /** The seed affects only the contents of the values. */
    private static final long SEED = 1;

    @Option(
            names = "--bytes",
            paramLabel = "N",
            converter = Bytes.class,
            description = "Bytes to append while the broker is down, such as 200MiB or 1GiB; at least 48MiB,"
                    + " default 96MiB.")
    private long bytes = 96 * MIB;

    @Option(
            names = "--kill",
            description =
                    "Also kill the broker while it is fetching. The number of bytes fetched is then not" + " checked.")
    private boolean kill = false;

    @Mixin
    private ScenarioRunner runner = new ScenarioRunner();

    private CatchUpSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CatchUpSuite()).execute(arguments));
    }

    /** Parses sizes such as {@code 100}, {@code 100MiB} and {@code 1GiB}. */
    private static final class Bytes implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            String digits = text.replaceFirst("(MiB|GiB)$", "");
            long unit = text.endsWith("GiB") ? 1024 * MIB : text.endsWith("MiB") ? MIB : 1;
            try {
                long value = Math.multiplyExact(Long.parseLong(digits), unit);
                if (value >= BYTES_MIN) {
                    return value;
                }
            } catch (ArithmeticException | NumberFormatException malformed) {
                throw new TypeConversionException("'" + text + "' is no number of bytes such as 96MiB or 1GiB");
            }
            throw new TypeConversionException(
                    "'" + text + "' is below 48MiB: the others' Raft logs would hold what the broker lacks");
        }
    }

    @Override
    public Integer call() throws IOException {
        var run = new CatchUpScenario(bytes, kill);
        ScenarioResult scenarioResult = runner.run("catch-up", SEED, run);
        String failure = scenarioResult.passed() ? "" : run.logs() + scenarioResult.cause();
        return ScenarioRunner.verdict("catch-up", scenarioResult.passed(), run.figures() + failure);
    }
}
