package io.flotilla.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests non-ASCII text in a process without a locale, as cron, systemd and containers start it. */
class LocaleTest {

    @Test
    void shouldReadArgumentsWithoutALocale() throws IOException, InterruptedException {
        String printed = runWithoutLocale("consume", "orders", "--format", "é%x");

        assertThat(printed).contains("why: format 'é%x' at character 3");
    }

    @Test
    void shouldSayWhyAFileCannotBeNamedWithoutALocale() throws IOException, InterruptedException {
        String printed = runWithoutLocale("produce", "orders", "--file", "café.txt");

        assertThat(printed).contains("'café.txt'").contains("LC_ALL=C.UTF-8");
    }

    @Test
    void shouldRestoreOnlyWhatWasLost() {
        byte[] commandLine = "java\0-cp\0x\0Main\0topic\0\0café\0".getBytes(UTF_8);

        assertThat(RawArguments.restore(new String[] {"topic", "", "caf\ufffd\ufffd"}, commandLine))
                .containsExactly("topic", "", "café");
    }

    @Test
    void shouldRefuseAnArgumentThatIsNoText() {
        byte[] commandLine = {'j', 0, 'c', (byte) 0xe9, 0};

        assertThatThrownBy(() -> RawArguments.restore(new String[] {"c\ufffd"}, commandLine))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("argument 1");
    }

    /** Java's locale is that of its process, so it takes one of its own: half a second, for two tests. */
    private static String runWithoutLocale(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Flotilla.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.equals("LANG"));
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).isEqualTo(2);
        return printed;
    }
}
