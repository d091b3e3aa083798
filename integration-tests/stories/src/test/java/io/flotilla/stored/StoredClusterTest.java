package io.flotilla.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.TopicDescription;
import io.flotilla.cluster.Awaiting;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What brokers of an earlier release stored is there with today's, whole, and what they had begun goes on. */
final class StoredClusterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** The releases are named by their commits; {@code keep-release} adds one. */
    @ParameterizedTest
    @ValueSource(strings = {"ef44f48"})
    void shouldOpenWhatAnEarlierReleaseStored(String release, @TempDir Path folder) throws IOException {
        unpack(release + ".zip", folder);
        String stored = Files.readString(folder.resolve(StoredCluster.DESCRIPTION));

        try (EmbeddedCluster cluster = StoredCluster.open(folder, Map.of("raft.log.shared.bytes", "64MiB"));
                FlotillaClient client = FlotillaClient.connect(cluster.bootstrap())) {
            assertThat(StoredCluster.describe(client)).isEqualTo(stored);
            assertThat(StoredCluster.sendNumbered(cluster).getDuplicate()).isTrue();
            Awaiting.until(PATIENCE, "the end of the move", () -> hasMoved(client), () -> moving(client)
                    .toString());

            HostPort kafka = cluster.brokers().get(0).kafka().orElseThrow();
            assertThat(servesKafkasClients(kafka)).isFalse();
            assertThat(hasSharedLog(folder))
                    .as("which the release would overlook after a crash")
                    .isFalse();

            client.admin().upgradeCluster(OptionalInt.empty());
            Awaiting.until(PATIENCE, "a port for Kafka's clients", () -> servesKafkasClients(kafka), kafka::toString);
            for (int broker = 1; broker <= StoredCluster.BROKERS; broker++) {
                cluster.stop(broker);
                cluster.restart(broker);
            }
            assertThat(hasSharedLog(folder)).isTrue();

            assertThat(StoredCluster.describe(client)).isEqualTo(stored);
            assertThat(StoredCluster.sendNumbered(cluster).getDuplicate()).isTrue();
        }
    }

    /** Asks for the versions of requests, as every client does first. */
    private static boolean servesKafkasClients(HostPort broker) {
        byte[] request = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};
        try (Socket client = new Socket(broker.host(), broker.port())) {
            client.setSoTimeout(Math.toIntExact(PATIENCE.toMillis()));
            client.getOutputStream().write(request);
            return client.getInputStream().read() >= 0;
        } catch (IOException refused) {
            return false;
        }
    }

    private static boolean hasSharedLog(Path folder) throws IOException {
        try (Stream<Path> brokers = Files.list(folder)) {
            return brokers.anyMatch(data -> Files.exists(data.resolve("raft/shared")));
        }
    }

    private static boolean hasMoved(FlotillaClient client) {
        return moving(client).partitions().get(0).replicaBrokerIds().equals(StoredCluster.MOVE_TO);
    }

    private static TopicDescription moving(FlotillaClient client) {
        return client.admin().describeTopic(StoredCluster.MOVING.topic());
    }

    private static void unpack(String name, Path folder) throws IOException {
        try (InputStream resource = Objects.requireNonNull(StoredClusterTest.class.getResourceAsStream(name), name);
                ZipInputStream zip = new ZipInputStream(resource)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }
}
