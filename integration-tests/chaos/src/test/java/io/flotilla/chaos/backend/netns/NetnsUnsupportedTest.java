package io.flotilla.chaos.backend.netns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetnsUnsupportedTest {
    @Test
    void shouldNameWhatIsMissingBeforeAnythingIsMade(@TempDir Path directory) throws Exception {
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Opener.class.getName(),
                        directory.toString())
                .redirectErrorStream(true);
        builder.environment().put("PATH", directory.toString());

        Process opener = builder.start();
        String said = new String(opener.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(opener.waitFor()).isNotZero();
        assertThat(said).containsAnyOf("the command ip is missing; install iproute2", "need root");
        assertThat(directory).isEmptyDirectory();
    }

    /** This program opens the backend, in a process that finds no command. */
    static final class Opener {
        private Opener() {}

        public static void main(String[] arguments) throws IOException {
            NetnsBackend.open(new NetnsSettings(1, Path.of(arguments[0]), 128, Map.of(), List.of()))
                    .close();
        }
    }
}
