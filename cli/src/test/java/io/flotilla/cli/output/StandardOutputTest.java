package io.flotilla.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A named pipe behaves as one between two commands does, and {@code /dev/full} as a full disk. */
@EnabledOnOs(OS.LINUX)
class StandardOutputTest {
    @Test
    void shouldNoticeThatTheReaderHasGoneThoughNothingIsPrinted(@TempDir Path directory) throws Exception {
        Path pipe = pipe(directory);
        CompletableFuture<InputStream> reader = CompletableFuture.supplyAsync(() -> open(pipe));
        CountDownLatch gone = new CountDownLatch(1);
        try (StandardOutput out = StandardOutput.open(pipe);
                BrokenPipeWatcher watch = out.watchReader(gone::countDown)) {
            out.print("a line\n");
            assertThat(out.flushChecked()).isTrue();

            reader.join().close();

            assertThat(gone.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void shouldEndWithoutAFailureWhenTheReaderHasGone(@TempDir Path directory) throws Exception {
        Path pipe = pipe(directory);
        CompletableFuture<InputStream> reader = CompletableFuture.supplyAsync(() -> open(pipe));
        try (StandardOutput out = StandardOutput.open(pipe)) {
            reader.join().close();

            out.print("a line\n");

            assertThat(out.flushChecked()).isFalse();
        }
    }

    @Test
    void shouldFailWhenTheDiskIsFull() throws IOException {
        try (StandardOutput out = StandardOutput.open(Path.of("/dev/full"))) {
            out.print("a line\n");

            assertThatThrownBy(out::flushChecked)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("No space left");
        }
    }

    private static Path pipe(Path directory) throws IOException, InterruptedException {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        return pipe;
    }

    /** Waits until the other end is opened too. */
    private static InputStream open(Path pipe) {
        try {
            return Files.newInputStream(pipe);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
