package io.flotilla.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.NewTopic;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker's process is paused for longer than an election timeout, as in a long garbage collection. */
@Tag("long")
final class PausedBrokerTest {
    private static final Duration PAUSE = Duration.ofMillis(1_500);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ProducerRecord RECORD = ProducerRecord.of("orders", null, new byte[1]);

    /** With one voter, no timeout of a follower can change the leader. */
    @Test
    void shouldKeepALeadershipThatNobodyHasTakenOver(@TempDir Path directory) throws IOException {
        ClusterSettings settings = ClusterSettings.of(1, directory)
                .with("raft.election.timeout.min.ms", "250")
                .with("raft.election.timeout.max.ms", "500");
        try (ProcessCluster cluster = ProcessCluster.start(settings);
                Producer producer = cluster.client().producer()) {
            cluster.client().admin().createTopic(new NewTopic("orders", 1, 1, Map.of()));
            int epoch = producer.send(RECORD).join().leaderEpoch();

            // Ratis logs a pause before it reacts to it, so only the next log line shows that it has finished.
            pause(cluster, producer);
            pause(cluster, producer);

            assertThat(producer.send(RECORD).join().leaderEpoch()).isEqualTo(epoch);
        }
    }

    private static void pause(ProcessCluster cluster, Producer producer) {
        int before = loggedPauses(cluster);
        cluster.pause(1);
        assertThat(producer.send(RECORD)).failsWithin(PAUSE).withThrowableOfType(TimeoutException.class);
        cluster.resume(1);
        Awaiting.until(PATIENCE, "the pause in the log", () -> loggedPauses(cluster) > before, cluster.log(1)::tail);
    }

    private static int loggedPauses(ProcessCluster cluster) {
        return cluster.log(1).linesWith("Detected pause").size();
    }
}
