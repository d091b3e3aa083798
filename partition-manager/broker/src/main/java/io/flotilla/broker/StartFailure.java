package io.flotilla.broker;

import io.flotilla.broker.config.ConfigException;
import io.flotilla.broker.config.ConfigProblem;
import io.flotilla.broker.config.file.FileErrors;
import io.flotilla.raftlog.io.DiskFullErrors;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates any exception into an explanation for the operator of why a broker cannot start, continue or stop cleanly.
 *
 * @param problems one or more
 * @param expected false for a bug, which only the stack trace can explain
 */
public record StartFailure(List<ConfigProblem> problems, boolean expected) {
    private static final int CAUSES_MAX = 20;

    private static final String AGAIN = "correct that and start again";

    public static StartFailure of(Throwable failure) {
        Throwable cause = failure; // may be wrapped any number of times
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof ConfigException wrong) {
                return new StartFailure(wrong.problems(), true);
            }
            Optional<ConfigProblem> fatal = fatal(cause);
            if (fatal.isPresent()) {
                return new StartFailure(List.of(fatal.get()), true);
            }
            cause = cause.getCause();
        }
        StartFailure reported = reported(failure);
        return remedyOfCause(failure)
                .map(remedy -> new StartFailure(
                        List.of(new ConfigProblem(reported.problems().get(0).why(), remedy)), true))
                .orElse(reported);
    }

    /** An operating system error suggests a better remedy than the step that failed because of it. */
    private static Optional<String> remedyOfCause(Throwable failure) {
        if (DiskFullErrors.isCauseOf(failure)) {
            return Optional.of(
                    "free space on the disk of data.dir, but delete nothing in that directory, and start again");
        }
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(BindException.class::isInstance)
                .findFirst()
                .map(notBound -> remedyOfBind(String.valueOf(notBound.getMessage())));
    }

    private static String remedyOfBind(String error) {
        if (error.contains("Cannot assign requested address")) {
            return "give listeners an address of this machine, or 0.0.0.0, and others to advertised.listeners";
        }
        return error.contains("Permission denied")
                ? "choose a port of 1024 or higher"
                : "stop the process that uses the port, or choose another one";
    }

    private static StartFailure reported(Throwable failure) {
        if (failure instanceof FileSystemException file) {
            String why = file.getFile() == null
                    ? FileErrors.describe(file)
                    : file.getFile() + ": " + FileErrors.describe(file);
            return new StartFailure(List.of(new ConfigProblem(why, AGAIN)), true);
        }
        if (failure instanceof IOException && failure.getMessage() != null) {
            return new StartFailure(List.of(ConfigProblem.of(failure.getMessage(), AGAIN)), true);
        }
        return new StartFailure(
                List.of(new ConfigProblem(
                        "unexpected " + failure, "this is a bug: please report it with the stack trace in the log")),
                false);
    }

    /** Explains an error of the JVM; empty for anything else. */
    private static Optional<ConfigProblem> fatal(Throwable cause) {
        if (cause instanceof UnsatisfiedLinkError) {
            return Optional.of(new ConfigProblem(
                    "a native library cannot be loaded: " + cause.getMessage(),
                    "allow programs to run from " + System.getProperty("java.io.tmpdir")
                            + " (no noexec), or name another directory with the JVM's flag"
                            + " -Djava.io.tmpdir=DIRECTORY"));
        }
        if (cause instanceof OutOfMemoryError) {
            return Optional.of(new ConfigProblem(
                    "out of memory: " + cause.getMessage(),
                    "give the broker more with FLOTILLA_HEAP and FLOTILLA_DIRECT_MEMORY, or more threads (ulimit -u)"));
        }
        if (cause instanceof LinkageError
                && (cause.getCause() == null || cause.getCause() instanceof ClassNotFoundException)) {
            return Optional.of(new ConfigProblem(
                    "a part of the program is missing or of another version: " + cause,
                    "unpack the distribution again, and start it with its own jars only"));
        }
        return Optional.empty();
    }

    /** Formats what failed, why, and what to do: three lines, and two more for each further problem. */
    public String text(String what) {
        StringBuilder text = new StringBuilder("error: ").append(what).append('\n');
        for (ConfigProblem configProblem : problems) {
            text.append("  why: ").append(oneLine(configProblem.why())).append('\n');
            text.append("  try: ").append(oneLine(configProblem.remedy())).append('\n');
        }
        return text.toString();
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", "; ");
    }
}
