package io.flotilla.suite.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Acknowledged records are stored exactly once, unchanged, in order and identically on all replicas, whichever broker
 * is killed.
 */
@Tag("long")
final class AcknowledgedRecordsTest {
    private static final Topic TOPIC = new Topic("orders", 3, 3, Map.of());
    private static final long SEED = 42;
    private static final int PROOF = 300;
    private static final Duration LEADERS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SERVICE_TIMEOUT = Duration.ofSeconds(60);

    @Test
    void shouldSurviveTheKillOfALeaderTheKillOfAllBrokersAndARollingRestart() throws IOException {
        assertAllIsKept((context, cluster) -> {
            int leader = cluster.leaders().busiest(TOPIC.name());
            context.during("leader killed", List.of(leader), () -> {
                cluster.kill9(leader);
                assertThat(cluster.leaders().await(TOPIC.name(), TOPIC.partitions(), LEADERS_TIMEOUT))
                        .doesNotContainValue(leader);
                awaitService(context);
                cluster.start(leader);
                return awaitService(context);
            });
            context.during("all killed", cluster.brokerIds(), () -> {
                cluster.killAll9();
                cluster.startAll();
                return awaitService(context);
            });
            for (int id : cluster.brokerIds()) {
                context.during("restarted", List.of(id), () -> {
                    cluster.stop(id);
                    cluster.start(id);
                    return awaitService(context);
                });
            }
        });
    }

    @Test
    void shouldSurviveTheKillOfAllBrokersAndDamageToTheWriteAheadLogOfOne() throws IOException {
        assertAllIsKept((context, cluster) -> {
            context.during("all killed, one damaged", cluster.brokerIds(), () -> {
                cluster.killAll9();
                try (Stream<Path> files = Files.list(cluster.dataDirectory(1).resolve("raft/wal"))) {
                    Path first = files.filter(file -> file.toString().contains("/log_"))
                            .sorted()
                            .findFirst()
                            .orElseThrow();
                    byte[] bytes = Files.readAllBytes(first);
                    Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 0);
                    Files.write(first, bytes);
                }
                cluster.startAll();
                return awaitService(context);
            });

            assertThat(cluster.log(1).linesWith("lost from the write-ahead log"))
                    .isNotEmpty();
            assertThat(cluster.log(2).linesWith("lost from the write-ahead log"))
                    .isEmpty();
        });
    }

    private static String awaitService(ScenarioContext context) {
        context.awaitAcknowledged(PROOF, SERVICE_TIMEOUT);
        return PROOF + " more records were acknowledged";
    }

    private interface Trouble {
        void strike(ScenarioContext context, ProcessCluster cluster) throws IOException;
    }

    private static void assertAllIsKept(Trouble trouble) throws IOException {
        ScenarioResult scenarioResult = new ScenarioRunner().run("acknowledged", SEED, new SuiteScenario() {
            @Override
            public LocalBackend open(LocalSettings usual) throws IOException {
                return LocalBackend.open(usual);
            }

            @Override
            public List<Topic> topics() {
                return List.of(TOPIC);
            }

            @Override
            public void run(ScenarioContext context) throws IOException {
                awaitService(context);
                trouble.strike(context, ((LocalBackend) context.backend()).cluster());
            }
        });

        assertThat(scenarioResult.problems()).isEmpty();
    }
}
