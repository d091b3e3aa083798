package io.flotilla.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.grpc.AnyCall;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.ports.FreePorts;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BrokerStartTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Path directory;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @AutoClose
    private final Socket notListening = new Socket();

    BrokerStartTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void shouldRefuseToBringTheDataOfAnotherCluster() throws Exception {
        try (DataDirectory data = DataDirectory.open(directory.resolve("stranger"), 2)) {
            data.join(new Membership("their-cluster", List.of(new Peer(PeerId.of(1, "aa"), "127.0.0.1", 1))));
        }
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory.resolve("ours"), 0));
                Broker stranger = Broker.start(config(2, directory.resolve("stranger"), cluster.bootstrap()))) {
            assertThatThrownBy(() -> stranger.awaitReady(PATIENCE))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("their-cluster");
            assertThat(Page.of(stranger, "/healthz"))
                    .satisfies(page -> assertThat(page.status()).isEqualTo(503))
                    .satisfies(page -> assertThat(page.body()).contains("their-cluster"));
        }
    }

    @Test
    void shouldRefuseCallsOfOtherBrokersAsUnavailableUntilItHasStarted() throws Exception {
        try (Broker broker = Broker.start(config(2, directory.resolve("lonely"), absentSeed()))) {
            assertThat(responsesToAnotherCluster(broker.grpc().toString()))
                    .allSatisfy((method, response) -> assertThat(response)
                            .as(method)
                            .startsWith("END UNAVAILABLE")
                            .contains("BROKER_NOT_AVAILABLE"));
        }
    }

    /** A method that no service has added would still be unavailable. */
    @Test
    void shouldServeEveryCallOfOtherBrokersOnlyToItsOwnCluster() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0))) {
            assertThat(responsesToAnotherCluster(cluster.bootstrap()))
                    .allSatisfy((method, response) -> assertThat(response)
                            .as(method)
                            .contains("INVALID_REQUEST")
                            .endsWith("not to another"));
        }
    }

    private static Map<String, String> responsesToAnotherCluster(String address) {
        ManagedChannel channel =
                ManagedChannelBuilder.forTarget(address).usePlaintext().build();
        try {
            return InternalServiceGrpc.getServiceDescriptor().getMethods().stream()
                    .filter(method -> !method.equals(InternalServiceGrpc.getIdentifyMethod()))
                    .collect(Collectors.toMap(
                            MethodDescriptor::getFullMethodName,
                            method -> AnyCall.ask(channel, method, "cluster_id: 'another'")));
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void shouldBeAliveAndNotReadyWhileItWaitsForItsCluster() throws Exception {
        try (Broker broker = Broker.start(config(2, directory.resolve("lonely"), absentSeed()))) {
            Page readiness = Page.of(broker, "/readyz");

            assertThat(readiness.status()).isEqualTo(503);
            assertThat(readiness.body()).contains("is searching for its cluster");
            assertThat(Page.of(broker, "/healthz").status()).isEqualTo(200);
            assertThat(Page.of(broker, "/metrics").value("flotilla_ready")).isZero();
        }
    }

    @Test
    void shouldStopWhileItStillWaitsForItsCluster() throws IOException {
        Broker broker = Broker.start(config(2, directory.resolve("lonely"), absentSeed()));

        broker.close();

        assertThatThrownBy(() -> broker.awaitReady(PATIENCE)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldNameAWrongSettingAndItsRemedy() {
        assertThat(execute("start", "--config", good("num.partitions", "0").toString()))
                .isEqualTo(2);
        assertThat(err.toString().lines())
                .satisfiesExactly(
                        what -> assertThat(what).isEqualTo("error: cannot start the broker"),
                        why -> assertThat(why)
                                .startsWith("  why: num.partitions = '0' (file ")
                                .contains("line "),
                        remedy -> assertThat(remedy).isEqualTo("  try: give a whole number from 1 to 10000"));
    }

    @Test
    void shouldNameEveryWrongSetting() {
        assertThat(execute("start", "--set", "node.idd=1", "--set", "cluster.seeds=x"))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains("unknown setting 'node.idd'", "did you mean 'node.id'?", "cluster.seeds = 'x'", "'data.dir'");
    }

    @Test
    void shouldNameAFileThatIsNotThere() {
        assertThat(execute("start", "--config", directory.resolve("none").toString()))
                .isEqualTo(2);
        assertThat(err.toString()).hasLineCount(3).contains("there is no such file", "--config");
    }

    @Test
    void shouldNameTheOwnerOfADataDirectory() throws IOException {
        DataDirectory.open(directory.resolve("data"), 7).close();

        assertThat(execute("start", "--config", good("broker.rack", "r1").toString()))
                .isEqualTo(6);
        assertThat(err.toString()).hasLineCount(3).contains("belongs to node 7", "correct node.id");
    }

    @Test
    void shouldNameAPortThatIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String listeners = "GRPC://127.0.0.1:1,INTERNAL://127.0.0.1:" + taken.getLocalPort();

            assertThat(execute("start", "--config", good("listeners", listeners).toString()))
                    .isEqualTo(1);
        }
        assertThat(err.toString())
                .hasLineCount(3)
                .contains("cannot listen on 127.0.0.1:", "  try: stop the process that uses the port");
    }

    @Test
    void shouldNameADirectoryThatCannotBe() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(execute(
                        "start",
                        "--config",
                        good("data.dir", file.resolve("data").toString()).toString()))
                .isEqualTo(1);
        assertThat(err.toString()).hasLineCount(3).contains(file.toString(), "  try: check data.dir");
    }

    @Test
    void shouldEndWhenAPartOfTheProgramIsMissing() throws Exception {
        String incomplete = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(part -> !part.contains("rocksdb"))
                .collect(Collectors.joining(File.pathSeparator));
        List<Integer> ports = FreePorts.ofProcess().find(2, Set.of());
        String listeners = "GRPC://127.0.0.1:" + ports.get(0) + ",INTERNAL://127.0.0.1:" + ports.get(1);
        Path file = good("listeners", listeners);

        Process broker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-cp",
                        incomplete,
                        BrokerMain.class.getName(),
                        "start",
                        "--config",
                        file.toString(),
                        "--set",
                        "cluster.seeds=1@127.0.0.1:" + ports.get(0))
                .redirectErrorStream(true)
                .start();
        String printed = new String(broker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(broker.waitFor()).isEqualTo(1);
        assertThat(printed)
                .contains("error: cannot start the broker\n  why: a part of the program is missing")
                .contains("org/rocksdb/")
                .contains("\n  try: unpack the distribution again");
    }

    @Test
    void shouldExitWithTwoForWrongUsage() {
        assertThat(execute("start", "--sett", "node.id=1")).isEqualTo(2);
    }

    @Test
    void shouldPrintEverySetting() {
        assertThat(execute("start", "--print-config")).isZero();
        assertThat(out.toString()).contains("node.id", "cluster.seeds", "message.max.bytes=1048588");
    }

    @Test
    void shouldCheckAFileThatItShows() {
        assertThat(execute(
                        "start",
                        "--print-config",
                        "--config",
                        good("broker.rack", "r7").toString()))
                .isZero();
        assertThat(out.toString()).contains("\nbroker.rack=r7\n");
        assertThat(execute(
                        "start",
                        "--print-config",
                        "--config",
                        good("num.partitions", "0").toString()))
                .isEqualTo(2);
    }

    /** A file with which a broker would start but for one setting. */
    private Path good(String name, String value) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "node.id", "1",
                "data.dir", directory.resolve("data").toString(),
                "listeners", "GRPC://127.0.0.1:1,INTERNAL://127.0.0.1:2",
                "cluster.seeds", "1@127.0.0.1:1"));
        settings.put(name, value);
        try {
            return Files.write(
                    directory.resolve("broker.properties"),
                    settings.entrySet().stream().map(Object::toString).toList());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private int execute(String... arguments) {
        return new CommandLine(new BrokerCommand())
                .setOut(new PrintWriter(
                        new BufferedWriter(out), false)) // as in the process, which ends without a flush
                .setErr(new PrintWriter(new BufferedWriter(err), false))
                .execute(arguments);
    }

    private static BrokerConfig config(int nodeId, Path data, String seed) throws IOException {
        try (ServerSocket grpc = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket internal = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket http = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return BrokerConfig.of(Map.of(
                    "node.id",
                    Integer.toString(nodeId),
                    "data.dir",
                    data.toString(),
                    "listeners",
                    "GRPC://127.0.0.1:" + grpc.getLocalPort() + ",INTERNAL://127.0.0.1:" + internal.getLocalPort()
                            + ",HTTP://127.0.0.1:" + http.getLocalPort(),
                    "cluster.seeds",
                    "1@" + seed));
        }
    }

    /** Returns an address that refuses connections. */
    private String absentSeed() throws IOException {
        notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return "127.0.0.1:" + notListening.getLocalPort();
    }
}
