package io.flotilla.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.BrokerAddress;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that cannot start says why and what to do, and exits. */
@Tag("long")
final class RefusedStartTest {
    private static final int FAILED = 1;
    private static final int WRONG_SETTING = 2;
    private static final int OF_ANOTHER = 6;

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    @Test
    void shouldNameTheUnknownSettingAndTheNearestKnownOne() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.prepare(settings("one").with("mesage.max.bytes", "2000"))) {
            assertThat(refusalOf(cluster, 1, WRONG_SETTING))
                    .contains("mesage.max.bytes", "did you mean 'message.max.bytes'");
        }
    }

    @Test
    void shouldNameThePortThatIsTaken() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.prepare(settings("one"));
                var taken = new ServerSocket()) {
            BrokerAddress address = BrokerAddress.parse(cluster.address(1));
            taken.bind(new InetSocketAddress(address.host(), address.port()));

            assertThat(refusalOf(cluster, 1, FAILED))
                    .contains(cluster.address(1), "stop the process that uses the port");
        }
    }

    @Test
    void shouldNameTheDataDirectoryThatAnotherBrokerUses() throws IOException {
        try (ProcessCluster first = ProcessCluster.start(settings("first"));
                ProcessCluster second = ProcessCluster.prepare(settings("second")
                        .with("data.dir", first.dataDirectory(1).toString()))) {
            assertThat(refusalOf(second, 1, OF_ANOTHER))
                    .contains(first.dataDirectory(1).toString(), "in use by another broker", "data.dir");
        }
    }

    @Test
    void shouldRefuseTheDataDirectoryOfAnotherNode() throws IOException {
        try (ProcessCluster first = ProcessCluster.start(settings("first"))) {
            first.stop(1);
            ClusterSettings two =
                    ClusterSettings.of(2, directory.resolve("second")).withHeapMib(128);
            try (ProcessCluster second = ProcessCluster.prepare(
                    two.with("data.dir", first.dataDirectory(1).toString()))) {
                assertThat(refusalOf(second, 2, OF_ANOTHER))
                        .contains("belongs to node 1, but node.id is 2", "data.dir");
            }
        }
    }

    @Test
    void shouldRefuseTheDataDirectoryOfAnotherCluster() throws IOException {
        ClusterSettings two = ClusterSettings.of(2, directory.resolve("first")).withHeapMib(128);
        Path foreign;
        try (ProcessCluster first = ProcessCluster.start(two)) {
            foreign = first.dataDirectory(2);
        }
        ClusterSettings others =
                ClusterSettings.of(2, directory.resolve("second")).withHeapMib(128);
        try (ProcessCluster second = ProcessCluster.prepare(others)) {
            Files.move(foreign, second.dataDirectory(2));
            second.start(1);

            assertThat(refusalOf(second, 2, OF_ANOTHER))
                    .contains(
                            second.dataDirectory(2).toString(),
                            "belongs to cluster",
                            "correct data.dir or cluster.seeds");
        }
    }

    private ClusterSettings settings(String name) {
        return ClusterSettings.of(1, directory.resolve(name)).withHeapMib(128);
    }

    /** Starts a broker, which must end by itself with that exit code, and returns what it printed. */
    private static String refusalOf(ProcessCluster cluster, int id, int expected) {
        cluster.launch(id);
        int code = cluster.awaitExit(id);

        String output = cluster.log(id).tail();
        assertThat(code).as(output).isEqualTo(expected);
        assertThat(output).contains("error: ");
        return output;
    }
}
