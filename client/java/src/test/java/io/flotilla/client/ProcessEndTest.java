package io.flotilla.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.scripted.ScriptedCluster;
import io.flotilla.protocol.error.ErrorCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that end without {@code close()}, each in a process of its own. */
@Timeout(120)
final class ProcessEndTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private ScriptedCluster cluster;

    /** What came of a program. */
    private record Ended(int exitCode, String output) {}

    @BeforeEach
    void start() throws IOException {
        cluster = ScriptedCluster.start(1).withTopic(ORDERS.topic(), 1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The program has no logger, as first ones do. */
    private Ended run(String ending) throws IOException, InterruptedException {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-cp",
                        System.getProperty("java.class.path"),
                        UnclosedProducerProgram.class.getName(),
                        cluster.broker(0).address().toString(),
                        ending)
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(program.waitFor(1, TimeUnit.MINUTES)).isTrue();
            return new Ended(program.exitValue(), output);
        } finally {
            program.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"return, 0", "throw, 1", "exit, 3"})
    void shouldSendWhatIsLeft(String ending, int exitCode) throws IOException, InterruptedException {
        Ended ended = run(ending);

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        assertThat(ended.output()).doesNotContain("may be lost");
        assertThat(cluster.records(ORDERS)).hasSize(UnclosedProducerProgram.RECORDS);
    }

    @Test
    void shouldSayHowManyRecordsMayBeLost() throws IOException, InterruptedException {
        cluster.script.rejectEverything(ErrorCode.INVALID_RECORD);

        Ended ended = run("return");

        assertThat(ended.output())
                .contains("flotilla: " + UnclosedProducerProgram.RECORDS + " records may be lost", "close()");
    }

    /** The exit waits for the hook, and the callback's thread, which would send, for the exit. */
    @Test
    void shouldSayThatACallbackThatEndsTheProgramKeepsRecordsFromBeingSent() throws IOException, InterruptedException {
        Ended ended = run("exit in callback");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(3);
        assertThat(ended.output())
                .contains("flotilla: 1 records may be lost", "a callback holds the thread")
                .doesNotContain("no broker acknowledged");
    }
}
