package io.flotilla.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A loop file system for a broker in this JVM. A JVM that waits for a frozen file system cannot end, so another process freezes
 * it, and thaws it after a time limit. Needs root.
 */
record FreezableDisk(Path mountPoint) implements AutoCloseable {
    private static final Duration FAULT_MAX = Duration.ofMinutes(3);

    /** Repeats the freeze until its standard input closes. The status of {@code read} is above 128 after a timeout. */
    private static final String SCRIPT = """
            mountpoint -q "$0" || exit
            trap 'fsfreeze --unfreeze "$0"' EXIT
            fsfreeze --freeze "$0" || exit
            echo
            while read -t "$1"; (($? > 128 && SECONDS < $2)); do
                fsfreeze --unfreeze "$0"
                fsfreeze --freeze "$0"
            done
            """;

    /** Closing it thaws the file system. */
    record Fault(Process script) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            script.getOutputStream().close();
            script.onExit().join();
        }
    }

    static FreezableDisk mount(Path mountPoint) throws IOException {
        String image = Files.createDirectories(mountPoint) + ".image";
        SystemCommand.run("mkfs.ext4", "-q", image, "2G");
        SystemCommand.run("mount", "-o", "loop", image, mountPoint.toString());
        return new FreezableDisk(mountPoint);
    }

    Fault freeze() throws IOException {
        return acceptWritesEvery(FAULT_MAX);
    }

    Fault acceptWritesEvery(Duration interval) throws IOException {
        Process script = new ProcessBuilder(
                        "bash",
                        "-c",
                        SCRIPT,
                        mountPoint.toString(),
                        Double.toString(interval.toMillis() / 1e3),
                        Long.toString(FAULT_MAX.toSeconds()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(script.getInputStream().read())
                .as("%s is frozen", mountPoint)
                .isEqualTo('\n');
        return new Fault(script);
    }

    @Override
    public void close() throws IOException {
        SystemCommand.run("umount", "--lazy", mountPoint.toString());
    }
}
