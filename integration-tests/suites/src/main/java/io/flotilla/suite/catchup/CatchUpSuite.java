package io.flotilla.suite.catchup;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "catch-up",
        description = "Stops a broker until the others have purged the Raft entries that it lacks, restarts"
                + " it, and measures the bytes and the time that its replica needs to catch up.")
@Listing(duration = "1 min", needs = "2 cores, 3 GiB")
public final class CatchUpSuite extends Suite {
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
            description = "Also kill the broker while it is fetching. The number of bytes fetched is then not checked.")
    private boolean kill = false;

    @Option(
            names = "--busy",
            description = "Keep appending until the replica has caught up, and require that no fetch is discarded.")
    private boolean busy = false;

    @Mixin
    private ScenarioRunner runner;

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
                throw new TypeConversionException("'" + text + "' is not a size such as 96MiB or 1GiB");
            }
            throw new TypeConversionException(
                    "'" + text + "' is below 48MiB: the other brokers would not purge the missed entries");
        }
    }

    @Override
    protected Verdict run() throws IOException {
        var run = new CatchUpScenario(bytes, kill, busy);
        ScenarioResult result = runner.run(name(), SEED, run);
        String failure = result.passed() ? "" : run.logs() + result.cause();
        return Verdict.of(result.passed(), run.figures() + failure);
    }
}
