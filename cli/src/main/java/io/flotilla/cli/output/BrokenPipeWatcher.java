package io.flotilla.cli.output;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Detects that a pipe's reader has exited while nothing is being written to the pipe. Java has no {@code poll(2)}, but
 * {@code sendfile(2)} checks that a pipe has a reader before it checks how much there is to send, so sending zero bytes
 * fails once the reader is gone. This works on Linux 5.12 and later; on other systems the next write detects it.
 */
public final class BrokenPipeWatcher implements AutoCloseable {
    private static final long POLL_INTERVAL_MILLIS = 200;

    /** A non-empty file that exists in every JDK, as {@link FileChannel#transferTo} requires. */
    private static final Path ANY_FILE = Path.of(System.getProperty("java.home"), "lib", "modules");

    private final CountDownLatch closed = new CountDownLatch(1);

    private BrokenPipeWatcher() {}

    /** Returns a watcher that does nothing, for output that is not a pipe. */
    static BrokenPipeWatcher idle() {
        return new BrokenPipeWatcher();
    }

    /** @param pipe remains owned by the caller */
    static BrokenPipeWatcher start(FileChannel pipe, Runnable gone) {
        BrokenPipeWatcher watch = new BrokenPipeWatcher();
        // Uses a dedicated thread, because the check blocks while the pipe is full.
        Thread thread = new Thread(() -> watch.poll(pipe, gone), "reader-watch");
        thread.setDaemon(true);
        thread.start();
        return watch;
    }

    private void poll(FileChannel pipe, Runnable gone) {
        try (FileChannel file = FileChannel.open(ANY_FILE, StandardOpenOption.READ);
                FileOutputStream nowhere = new FileOutputStream("/dev/null")) {
            while (!closed.await(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (!acceptsEmptyWrite(file, pipe)) {
                    if (acceptsEmptyWrite(file, nowhere.getChannel())) { // otherwise the system forbids the call itself
                        gone.run();
                    }
                    return;
                }
            }
        } catch (IOException unwatched) {
            // The next write detects the closed pipe instead.
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean acceptsEmptyWrite(FileChannel file, FileChannel target) {
        try {
            file.transferTo(file.size(), 1, target);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Stops watching. The {@code gone} callback may still be running. */
    @Override
    public void close() {
        closed.countDown();
    }
}
