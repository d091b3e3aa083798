package io.flotilla.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FlotillaClient;
import io.flotilla.junit.FlotillaTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the Java programs out of the manual, and runs them as they stand there. */
@FlotillaTest(topics = {"orders", "purchases", "stock", "invoices", "ledger"})
class FirstProgramTest {
    private static final Path README = Path.of("../../java/README.md");

    private static final Path TRANSACTIONS = Path.of("../../../deploy/docs/transactions.md");

    private final FlotillaClient client;

    FirstProgramTest(FlotillaClient client) {
        this.client = client;
    }

    @Test
    void shouldRunAsWritten(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(outputOf(directory, block(README, "java first-program"))).contains("alice avocados");
    }

    @Test
    void shouldRunTheExampleOfTransactions(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(outputOf(directory, block(TRANSACTIONS, "java transactions")))
                .contains("1 invoiced");
    }

    @Test
    void shouldRunTheExampleOfAConditionalAppend(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(outputOf(directory, block(README, "java conditional-append")))
                .contains("the new end offset is 1", "rejected: the partition ends at 1");
    }

    private String outputOf(Path directory, String source) throws IOException, InterruptedException {
        Path program = Files.writeString(directory.resolve("Program.java"), source);

        Process run = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.toString(),
                        client.settings().bootstrap().get(0).toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(run.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    void shouldNameTheVersionThatTheBuildInstalls() throws IOException {
        String pom = Files.readString(Path.of("../../java/pom.xml"));
        String version = pom.substring(pom.indexOf("<version>"), pom.indexOf("</version>"));

        assertThat(block(README, "xml")).contains("<artifactId>flotilla-client</artifactId>", version + "</version>");
    }

    /** The first fenced block with this mark. */
    private static String block(Path file, String mark) throws IOException {
        String page = Files.readString(file);
        int start = page.indexOf("```" + mark + "\n");
        assertThat(start).as("a block '%s' in %s", mark, file).isNotNegative();
        int text = page.indexOf('\n', start) + 1;
        return page.substring(text, page.indexOf("```\n", text));
    }
}
