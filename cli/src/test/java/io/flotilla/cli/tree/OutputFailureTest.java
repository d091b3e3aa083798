package io.flotilla.cli.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.client.NewTopic;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose output nobody reads any more, or that cannot be written. */
@EnabledOnOs(OS.LINUX)
class OutputFailureTest {
    private static final Path FULL_DISK = Path.of("/dev/full");

    private final MemoryCluster cluster = new MemoryCluster();

    @BeforeEach
    void createTopic() {
        cluster.createTopic(NewTopic.of("orders", 1, 1));
        cluster.append("orders", 0, "first".getBytes(UTF_8));
    }

    @Test
    @Timeout(60)
    void shouldEndWithItsReaderThoughNoRecordComes(@TempDir Path directory) throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        CompletableFuture<String> head = CompletableFuture.supplyAsync(() -> firstLine(pipe));

        var run = CommandRun.printingTo(pipe, cluster, "consume", "orders");

        assertThat(head.join()).isEqualTo("first");
        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).isEqualTo("consumed 1 records of orders; next offsets 0:1\n");
    }

    @Test
    void shouldNotCountRecordsThatCannotBeWritten() throws IOException {
        var run = CommandRun.printingTo(FULL_DISK, cluster, "consume", "orders", "--until", "end");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("consumed 0 records of orders\nerror: cannot consume")
                .contains("No space left");
    }

    @Test
    void shouldFailWhenAResultCannotBeWritten() throws IOException {
        var run = CommandRun.printingTo(FULL_DISK, cluster, "topic", "list");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("error: cannot write the output of `flotilla topic list`\n")
                .contains("No space left");
    }

    private static String firstLine(Path pipe) {
        try (BufferedReader reader = Files.newBufferedReader(pipe)) {
            return String.valueOf(reader.readLine());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
