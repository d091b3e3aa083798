package io.flotilla.chaos.quickstart;

import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;

/** The web console of the quickstart's cluster, as a process of its own. */
final class ConsoleProcess implements AutoCloseable {
    private final Process process;
    private final int port;
    private final Thread killer;
    private boolean leftRunning;

    private ConsoleProcess(Process process, int port) {
        this.process = process;
        this.port = port;
        this.killer = new Thread(process::destroyForcibly, "kill-console");
    }

    /** Returns before the console listens, which takes a few seconds. */
    static ConsoleProcess start(Path project, String bootstrap, Path log) throws IOException {
        int port = ProcessCluster.freePort();
        ProcessBuilder command = new ProcessBuilder(
                        project.resolve("deploy/flotilla").toString(),
                        "console",
                        "--bootstrap",
                        bootstrap,
                        "--listen",
                        "127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment()
                .keySet()
                .removeIf(name ->
                        name.startsWith("FLOTILLA_")); // they are meant for this process, or for another cluster
        ConsoleProcess console = new ConsoleProcess(command.start(), port);
        Runtime.getRuntime().addShutdownHook(console.killer);
        return console;
    }

    String url() {
        return "http://127.0.0.1:" + port + "/";
    }

    /** Keeps it running after this process has ended, and returns its pid. */
    long leaveRunning() {
        leftRunning = true;
        Runtime.getRuntime().removeShutdownHook(killer);
        return process.pid();
    }

    @Override
    public void close() {
        if (!leftRunning) {
            process.destroyForcibly().onExit().join();
        }
    }
}
