package io.flotilla.suite.archive;

import io.flotilla.archive.store.S3Settings;
import io.flotilla.archive.store.s3.S3Connection;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.BrokerLog;
import io.flotilla.cluster.BrokerProcess;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SystemCommand;
import io.flotilla.suite.benchmark.ResourceUsage;
import io.flotilla.suite.checkout.Checkout;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** SeaweedFS on the loopback address, behind a {@link FaultyProxy}. */
final class SeaweedStore implements TestStore {
    static final String ACCESS_KEY = "FLOTILLATESTACCESSKEY";
    static final String SECRET_KEY = "flotilla-test-secret-of-the-store";

    private static final String HOST = "127.0.0.1";
    private static final String BUCKET = "backups";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final List<Integer> ports = new ArrayList<>();
    private final Path credentials;
    private final int s3Port;
    private final BrokerProcess server;
    private final Thread killer;
    private final FaultyProxy proxy;

    SeaweedStore(Path directory, long seed) throws IOException {
        Files.createDirectories(directory.resolve("data"));
        credentials = Files.writeString(
                directory.resolve("credentials"),
                "[default]\naws_access_key_id=" + ACCESS_KEY + "\naws_secret_access_key=" + SECRET_KEY + "\n");
        s3Port = freePort();
        int filerPort = freePort();
        proxy = new FaultyProxy(s3Port, seed);
        BrokerLog log = new BrokerLog(directory.resolve("seaweedfs.log"));
        server = BrokerProcess.start(0, command(directory, filerPort), log);
        killer = new Thread(server::killIfRunning, "kill-seaweedfs");
        Runtime.getRuntime().addShutdownHook(killer);
        try {
            Awaiting.until(
                    START_TIMEOUT,
                    "SeaweedFS to store a file",
                    () -> statusOf("PUT", filerPort, "/buckets/" + BUCKET + "/README") == 201
                            && statusOf("GET", s3Port, "/status") == 200,
                    log::tail);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private List<String> command(Path directory, int filerPort) throws IOException {
        Path identities = Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "flotilla", "actions": ["Read", "Write", "List"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """.formatted(ACCESS_KEY, SECRET_KEY));
        List<String> command = new ArrayList<>(List.of(
                Checkout.seaweedFs().toString(),
                "server",
                "-dir=" + directory.resolve("data"),
                "-ip=" + HOST,
                "-ip.bind=" + HOST,
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=4096",
                "-volume.max=64",
                "-filer",
                "-filer.port=" + filerPort,
                "-s3",
                "-s3.port=" + s3Port,
                "-s3.port.iceberg=0",
                "-s3.config=" + identities));
        for (String port : List.of(
                "master.port",
                "master.port.grpc",
                "volume.port",
                "volume.port.grpc",
                "filer.port.grpc",
                "s3.port.grpc")) {
            command.add("-" + port + "=" + freePort());
        }
        return command;
    }

    private int freePort() throws IOException {
        int port = ProcessCluster.freePort();
        ports.add(port);
        return port;
    }

    private static int statusOf(String method, int port, String path) {
        try {
            var call = (HttpURLConnection)
                    URI.create("http://" + HOST + ":" + port + path).toURL().openConnection(Proxy.NO_PROXY);
            call.setRequestMethod(method);
            call.setReadTimeout((int) START_TIMEOUT.toMillis());
            call.setDoOutput(method.equals("PUT"));
            if (call.getDoOutput()) {
                call.getOutputStream().write("A bucket for tests.".getBytes(StandardCharsets.UTF_8));
            }
            return call.getResponseCode();
        } catch (IOException starting) {
            return 0;
        }
    }

    @Override
    public String url() {
        return "s3://" + BUCKET + "/flotilla";
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("archive.s3.endpoint", endpoint(), "archive.s3.credentials.file", credentials.toString());
    }

    @Override
    public Map<String, String> directSettings() {
        Map<String, String> settings = new HashMap<>(settings());
        settings.put("archive.s3.endpoint", "http://" + HOST + ":" + s3Port);
        return settings;
    }

    /** Leaves it only the processor time that nothing else wants. */
    void lowerPriority() throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(server.pid()), "task"))) {
            SystemCommand.run(Stream.concat(
                            Stream.of("renice", "-n", "19", "-p"),
                            threads.map(thread -> String.valueOf(thread.getFileName())))
                    .toArray(String[]::new));
        }
    }

    private String endpoint() {
        return "http://" + HOST + ":" + proxy.port();
    }

    /** Connects as a broker does. */
    S3Connection connect() throws IOException {
        return new S3Connection(new S3Settings(
                Optional.of(URI.create(endpoint())),
                S3Settings.DEFAULT.region(),
                Optional.of(S3Settings.CredentialSource.FILE),
                Optional.of(credentials),
                S3Settings.DEFAULT.timeout()));
    }

    @Override
    public List<StoreFault> faults() {
        return List.copyOf(EnumSet.complementOf(EnumSet.of(StoreFault.NONE)));
    }

    @Override
    public void inject(StoreFault fault) {
        proxy.inject(fault);
    }

    @Override
    public Duration cpuTime() throws IOException {
        return Duration.ofMillis(ResourceUsage.of(server.pid()).cpuMillis());
    }

    @Override
    public void close() throws IOException {
        server.kill();
        Runtime.getRuntime().removeShutdownHook(killer);
        proxy.close();
        for (int port : ports) { // it also listens on Unix sockets, whose files stay
            try (DirectoryStream<Path> sockets =
                    Files.newDirectoryStream(Path.of("/tmp"), "seaweedfs-*-" + port + ".sock")) {
                for (Path socket : sockets) {
                    Files.delete(socket);
                }
            }
        }
    }
}
