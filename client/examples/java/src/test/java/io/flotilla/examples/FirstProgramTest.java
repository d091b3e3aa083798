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

/** Takes the first program out of the Java client's README and runs it as it stands there. */
@FlotillaTest(topics = "orders")
class FirstProgramTest {
    private static final Path README = Path.of("../../java/README.md");

    private final FlotillaClient client;

    FirstProgramTest(FlotillaClient client) {
        this.client = client;
    }

    @Test
    void shouldRunAsWritten(@TempDir Path directory) throws IOException, InterruptedException {
        Path program = directory.resolve("FirstProgram.java");
        Files.writeString(program, block("java first-program"));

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
        assertThat(output).contains("alice avocados");
    }

    @Test
    void shouldNameTheVersionThatTheBuildInstalls() throws IOException {
        String pom = Files.readString(Path.of("../../java/pom.xml"));
        String version = pom.substring(pom.indexOf("<version>"), pom.indexOf("</version>"));

        assertThat(block("xml")).contains("<artifactId>flotilla-client</artifactId>", version + "</version>");
    }

    /** The first fenced block with this mark. */
    private static String block(String mark) throws IOException {
        String page = Files.readString(README);
        int start = page.indexOf("```" + mark + "\n");
        assertThat(start).as("a block '%s' in %s", mark, README).isNotNegative();
        int text = page.indexOf('\n', start) + 1;
        return page.substring(text, page.indexOf("```\n", text));
    }
}
