package io.flotilla.broker.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.grpc.data.FakeReplicas;
import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.broker.kafka.ListenerName;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.SparseBatchBuilder;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionFetchTest {
    private final FakeReplicas replicas = new FakeReplicas("a");
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final BrokerMetrics metrics = BrokerMetrics.open();
    private final FetchService service =
            new FetchService(new ReplicaLookup(replicas, replicas::find), metrics.clients(), timer, Runnable::run, 1);
    private final ReplicaSelector selector = new ReplicaSelector(
            1,
            false,
            replicas,
            new ReplicaReportCache(
                    (image, topics, timeout) -> CompletableFuture.completedFuture(ReplicaReports.NONE), () -> 0));

    @AfterEach
    void stop() {
        timer.shutdown();
        metrics.close();
    }

    @ParameterizedTest
    @CsvSource({
        "kafka-python-2.0.2, 0",
        "app@host (github.com/segmentio/kafka-go), 0",
        "kafka-python-2.2.0, 78",
        "aiokafka-0.12.0, 78"
    })
    void shouldReplaceAFinalEmptyBatchWithAMarkerForEveryClientThatSkipsIt(String clientId, int bytes) {
        replicas.of("a").store(new SparseBatchBuilder(0, RecordBatch.HEADER_BYTES).build(9, 1));
        FetchingConsumer consumer = new FetchingConsumer(clientId, "", ListenerName.DEFAULT, false, false);
        FetchPartition asked = new FetchPartition().setPartitionMaxBytes(1_000);

        try (PartitionFetch fetch = new PartitionFetch(
                service, selector, consumer, new PartitionName("a", 0), asked, new ByteBudget(1 << 20))) {
            assertThat(fetch.findMore(1_000, true)).isEqualTo(bytes);
            assertThat(fetch.toResponse().records().sizeInBytes()).isEqualTo(bytes);
            assertThat(fetch.toResponse().highWatermark()).isEqualTo(10);
        }
    }
}
