package io.flotilla.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One broker is down while a topic is created and written, and another is lost before it returns. */
@Tag("long")
final class EmptyReplicaTest {
    @Test
    void shouldRecoverAPartitionWhoseMajorityNeedsAReplicaWithAnEmptyLog(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(3, directory, 0))) {
            Operator operator = new Operator(cluster);
            operator.createOn("old", "1,2,3");
            operator.awaitHealthy();
            cluster.kill(3);
            operator.output("topic create new -p 1 -r 3");
            operator.output("produce new");
            cluster.stop(2);
            await().atMost(Operator.PATIENCE)
                    .until(() -> cluster.leaderOf("new", 0).isEmpty());
            cluster.restart(3);

            await().atMost(Operator.PATIENCE).during(Duration.ofSeconds(5)).untilAsserted(() -> assertThat(
                            operator.output("partition recover new 0 --from 3"))
                    .contains("--from 1 loses less"));
            assertThat(operator.run("partition recover old 0 --from 1").err())
                    .contains("a majority of the replicas of partition old-0 is available");
            operator.output("partition recover new 0 --from 1 --accept-loss new-0 --wait 90s");

            assertThat(operator.output("consume new --until end")).isEqualTo("line\n");
        }
    }
}
