package io.flotilla.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A script of {@code deploy} that runs until it is closed. */
record Launched(Process process, Path log) implements AutoCloseable {
    /** @param directory receives its output and its temporary files */
    static Launched start(Path directory, String script, String... arguments) throws IOException {
        Path log = directory.resolve(script + ".log");
        ProcessBuilder command = new ProcessBuilder(
                        Stream.concat(Stream.of("../../deploy/" + script), Stream.of(arguments))
                                .toList())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("FLOTILLA_JAVA_OPTS", "-Djava.io.tmpdir=" + directory);
        return new Launched(command.start(), log);
    }

    /** Waits for the word that it prints after a label. */
    String printed(String label) throws IOException {
        Pattern line = Pattern.compile(label + ": (\\S+)\n");
        Browser.patiently()
                .untilAsserted(() -> assertThat(Files.readString(log)).containsPattern(line));
        return line.matcher(Files.readString(log))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }
}
