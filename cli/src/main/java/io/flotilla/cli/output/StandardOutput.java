package io.flotilla.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The stream that commands print their data to. Unlike a plain print stream it remembers why a write failed, so that a
 * full disk fails the command, while a closed pipe (after {@code head} has its last line, for example) ends it
 * normally.
 *
 * <p>Threading: as {@link PrintStream}.
 */
public final class StandardOutput extends PrintStream {
    private static final int BUFFER_BYTES = 64 * 1024;

    /** The file type bits of the mode from {@code stat}, and the two types that have a reader. */
    private static final int KIND_MASK = 0170000;

    private static final int PIPE = 0010000;
    private static final int SOCKET = 0140000;

    private final FailureRecordingStream target;
    private final @Nullable Path path;

    private StandardOutput(OutputStream target, @Nullable Path place) {
        this(new FailureRecordingStream(target), place);
    }

    private StandardOutput(FailureRecordingStream target, @Nullable Path place) {
        super(new BufferedOutputStream(target, BUFFER_BYTES), false, UTF_8);
        this.target = target;
        this.path = place;
    }

    /** Returns the process's stdout. Always UTF-8, so that output does not depend on the locale. */
    public static StandardOutput ofProcess() {
        return new StandardOutput(new FileOutputStream(FileDescriptor.out), Path.of("/dev/fd/1"));
    }

    /** Opens a file, a device or a named pipe. The stream owns it. */
    public static StandardOutput open(Path place) throws IOException {
        return new StandardOutput(new FileOutputStream(place.toFile()), place);
    }

    /** Wraps another stream, which handles its own failures. */
    public static StandardOutput over(PrintStream stream) {
        return new StandardOutput(stream, null);
    }

    /**
     * Flushes everything that was printed, and checks for write failures.
     *
     * @return false once the output pipe is closed
     * @throws IOException if the output cannot be written, for example because the disk is full
     */
    public boolean flushChecked() throws IOException {
        flush();
        IOException failure = target.failure;
        if (failure == null) {
            return true;
        }
        if (hasReader()) { // a write to a pipe fails only if its reader is gone
            return false;
        }
        throw new IOException("cannot write to stdout: " + failure.getMessage(), failure);
    }

    /**
     * Watches for a closed pipe, for a command that may print nothing for a long time. The caller closes the watcher.
     *
     * @param gone called once, on another thread, when the pipe's reader has exited
     */
    public BrokenPipeWatcher watchReader(Runnable gone) {
        return target.stream() instanceof FileOutputStream file && hasReader()
                ? BrokenPipeWatcher.start(file.getChannel(), gone)
                : BrokenPipeWatcher.idle();
    }

    private boolean hasReader() {
        if (path == null) {
            return false;
        }
        try {
            int kind = (Integer) Files.getAttribute(path, "unix:mode") & KIND_MASK;
            return kind == PIPE || kind == SOCKET;
        } catch (IOException | UnsupportedOperationException unknown) {
            return true; // some systems do not report the type, and most outputs are pipes
        }
    }

    /** Fails permanently after the first failure, so that the output never has a gap. */
    private static final class FailureRecordingStream extends FilterOutputStream {
        private volatile @Nullable IOException failure;

        FailureRecordingStream(OutputStream stream) {
            super(stream);
        }

        OutputStream stream() {
            return out;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            IOException before = failure;
            if (before != null) {
                throw before;
            }
            try {
                out.write(bytes, offset, length);
            } catch (IOException failed) {
                failure = failed;
                throw failed;
            }
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }
    }
}
