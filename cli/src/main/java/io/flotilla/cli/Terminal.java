package io.flotilla.cli;

import io.flotilla.cli.output.StandardOutput;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** The standard streams of a command: data goes to {@code out}, and messages for the user go to {@code err}. */
public final class Terminal {
    private static final int BUFFER_BYTES = 64 * 1024;

    /**
     * Set by the start script if its streams are a terminal. {@link System#console} behaves differently across Java
     * versions.
     */
    private static final String INTERACTIVE = "flotilla.interactive";

    private final InputStream in;
    private final StandardOutput out;
    private final PrintStream err;
    private final boolean interactive;

    /** Wraps arbitrary streams, for example in-memory ones. */
    public Terminal(InputStream in, PrintStream out, PrintStream err) {
        this(in, StandardOutput.over(out), err, false);
    }

    /** @param interactive whether a user reads {@code err} and can respond on {@code in} */
    Terminal(InputStream in, StandardOutput out, PrintStream err, boolean interactive) {
        this.in = in;
        this.out = out;
        this.err = err;
        this.interactive = interactive;
    }

    /** The process's own streams. Always UTF-8, so that output does not depend on the locale. */
    public static Terminal ofProcess() {
        return new Terminal(System.in, StandardOutput.ofProcess(), errors(), Boolean.getBoolean(INTERACTIVE));
    }

    private static PrintStream errors() {
        var buffered = new BufferedOutputStream(new FileOutputStream(FileDescriptor.err), BUFFER_BYTES);
        return new PrintStream(buffered, true, StandardCharsets.UTF_8);
    }

    public InputStream in() {
        return in;
    }

    /** The stream for data. It is buffered, so flush it whenever a reader could be waiting. */
    public PrintStream out() {
        return out;
    }

    /** The same stream as {@link #out()}, for callers that need to detect write failures or a closed pipe. */
    public StandardOutput standardOutput() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    /** Whether the user can be prompted. */
    public boolean interactive() {
        return interactive;
    }
}
