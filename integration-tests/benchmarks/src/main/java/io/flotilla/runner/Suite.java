package io.flotilla.runner;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A command whose last line of output is {@code VERDICT <name> PASS|FAIL|SKIPPED <details>}. It exits with 1 if it fails
 * or throws, with 2 if an option is invalid, and otherwise with 0. A subclass has a {@link Command} annotation with its
 * name and description, and a {@link Listing}.
 */
@Command(mixinStandardHelpOptions = true)
public abstract class Suite implements Callable<Integer> {
    private final long startNanos = System.nanoTime();
    private final WorkDirectory workDirectory = new WorkDirectory("flotilla-" + nameOf(getClass()) + "-");

    @Spec
    private CommandSpec command;

    public static String nameOf(Class<? extends Suite> type) {
        return type.getAnnotation(Command.class).name();
    }

    /** Returns the command line that runs a new instance of a suite as a program of its own. */
    public static CommandLine commandLine(Class<? extends Suite> type) {
        CommandLine commandLine =
                new CommandLine(type).setCommandName("run " + nameOf(type)).setCaseInsensitiveEnumValuesAllowed(true);
        Suite suite = commandLine.getCommand();
        IParameterExceptionHandler usage = commandLine.getParameterExceptionHandler();
        return commandLine.setParameterExceptionHandler((invalid, arguments) -> {
            int exitCode = usage.handleParseException(invalid, arguments);
            suite.print(Verdict.failed("ended with exit code " + exitCode));
            return exitCode;
        });
    }

    @Override
    public final Integer call() throws Exception {
        Verdict verdict;
        try {
            verdict = run();
        } catch (Throwable failure) {
            // Picocli reports an invalid option, and the flotilla command has its own messages and exit codes.
            if (failure instanceof ParameterException || command.parent() != null) {
                workDirectory.delete();
                throw failure;
            }
            failure.printStackTrace(command.commandLine().getOut());
            verdict = Verdict.failed("cause=" + Objects.toString(failure.getMessage(), failure.toString()));
        }
        print(workDirectory.finish(verdict));
        return verdict.status() == Verdict.Status.FAIL ? 1 : 0;
    }

    protected abstract Verdict run() throws Exception;

    /** Prints a verdict line. A subclass calls this only for the verdicts of individual runs that precede its own. */
    protected final void print(Verdict verdict) {
        PrintWriter out = command.commandLine().getOut();
        out.println(("VERDICT " + name() + " " + verdict.status() + " " + verdict.details()).strip());
        out.flush();
    }

    protected String name() {
        return nameOf(getClass());
    }

    /** Returns the directory, which a subclass declares as a picocli mixin to get the option {@code --directory}. */
    protected final WorkDirectory workDirectory() {
        return workDirectory;
    }

    /** Ends the suite with a usage error unless the options are valid. */
    protected final void requireOption(boolean valid, String problem) {
        if (!valid) {
            throw new ParameterException(command.commandLine(), problem);
        }
    }

    /** Returns the time since the suite started. */
    protected final Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Returns a seed that is short enough to type. */
    protected static long randomSeed() {
        return new SplittableRandom().nextInt(1_000_000);
    }
}
