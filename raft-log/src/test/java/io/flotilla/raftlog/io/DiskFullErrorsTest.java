package io.flotilla.raftlog.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskFullErrorsTest {
    @ParameterizedTest
    @CsvSource({
        "No space left on device, true",
        "Disk quota exceeded, true",
        "Quota exceeded, true",
        "Input/output error, false"
    })
    void shouldDistinguishAFullDiskOrQuotaFromAFailingDisk(String message, boolean full) {
        assertThat(DiskFullErrors.isCauseOf(new IOException("cannot append", new IOException("0.log: " + message))))
                .isEqualTo(full);
    }

    @Test
    void shouldRecognizeAFullDiskInAnotherLanguage() throws IOException {
        ProcessBuilder java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                FullWrite.class.getName());
        java.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "de"));

        String printed = new String(java.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assumeFalse(printed.contains("No space"), "the C library has no German messages");
        assertThat(printed).contains("full=true");
    }

    static final class FullWrite {
        private FullWrite() {}

        public static void main(String[] arguments) {
            try {
                Files.write(Path.of("/dev/full"), new byte[1], StandardOpenOption.WRITE);
            } catch (IOException failure) {
                System.out.println("full=" + DiskFullErrors.isCauseOf(failure) + " " + failure);
            }
        }
    }
}
